# Recorded in the lab.

base: healthy-lab
about: service default/routed
answers views node1 speaker reports node2 subnets:
  - 10.244.2.0/24
  - 10.254.0.0/24
  - 192.168.10.0/24
  - fd00:10:244:2::/64
  - fd00:192:168:10::/64
answers views node1 verdict layer2 reasons:
  - code: noMatchingAdvertisement
    message: no L2Advertisement for pool routed matches the service
answers views node1 verdict bgp announces: true
answers views node1 verdict bgp reasons: [ { code: owner, message: announces 203.0.113.0/32 } ]
answers views node1 verdict bgp prefixes: [ 203.0.113.0/32 ]
answers views node1 verdict bgp peers: [ tor ]
answers views node1 verdict announced bgp: [ 203.0.113.0 ]
answers views node1 sessions:
  - peer: tor
    address: 192.168.10.1
    localAddress: 192.168.10.11
    state: established
    notSent: []
    bfd: up
answers views node2 speaker reports node2 subnets:
  - 10.244.2.0/24
  - 10.254.0.0/24
  - 192.168.10.0/24
  - fd00:10:244:2::/64
  - fd00:192:168:10::/64
answers views node2 verdict layer2 announces: false
answers views node2 verdict layer2 reasons:
  - code: noMatchingAdvertisement
    message: no L2Advertisement for pool routed matches the service
answers views node2 verdict layer2 interfaces: []
answers views node2 verdict bgp announces: true
answers views node2 verdict bgp reasons: [ { code: owner, message: announces 203.0.113.0/32 } ]
answers views node2 verdict bgp prefixes: [ 203.0.113.0/32 ]
answers views node2 verdict bgp peers: [ tor ]
answers views node2 verdict announced bgp: [ 203.0.113.0 ]
answers views node2 verdict announced layer2: []
answers views node2 sessions:
  - peer: tor
    address: 192.168.10.1
    localAddress: 192.168.10.12
    state: established
    notSent: []
    bfd: up
answers views node3 speaker reports node2 subnets:
  - 10.244.2.0/24
  - 10.254.0.0/24
  - 192.168.10.0/24
  - fd00:10:244:2::/64
  - fd00:192:168:10::/64
answers views node3 verdict layer2 reasons:
  - code: noMatchingAdvertisement
    message: no L2Advertisement for pool routed matches the service
answers views node3 verdict bgp announces: true
answers views node3 verdict bgp reasons: [ { code: owner, message: announces 203.0.113.0/32 } ]
answers views node3 verdict bgp prefixes: [ 203.0.113.0/32 ]
answers views node3 verdict bgp peers: [ tor ]
answers views node3 verdict announced bgp: [ 203.0.113.0 ]
answers views node3 sessions:
  - peer: tor
    address: 192.168.10.1
    localAddress: 192.168.10.13
    state: established
    notSent: []
    bfd: up
probes answers node1 neighbors:
  - ip: 203.0.113.0
    interface: eth0
    onLink: false
    subnet: 192.168.10.0/24
    answers: []
probes answers node1 connections:
  - { address: 203.0.113.0, port: 80, to: address, isOpen: true }
  - { address: 10.96.0.13, port: 80, to: clusterIP, isOpen: true }
  - address: 10.244.1.2
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: cni0
  - address: 10.244.2.2
    port: 8080
    to: endpoint
    on: node2
    isOpen: true
    interface: eth0
    gateway: 192.168.10.12
  - address: 10.244.3.2
    port: 8080
    to: endpoint
    on: node3
    isOpen: true
    interface: eth0
    gateway: 192.168.10.13
probes answers node1 tracked count: 100
probes answers node2 neighbors:
  - ip: 203.0.113.0
    interface: eth0
    onLink: false
    subnet: 192.168.10.0/24
    answers: []
probes answers node2 requests 192.168.10.200: null
probes answers node2 connections: []
probes answers node2 tracked count: 163
probes answers node3 neighbors:
  - ip: 203.0.113.0
    interface: eth0
    onLink: false
    subnet: 192.168.10.0/24
    answers: []
probes answers node3 tracked count: 132
probes attempts:
  - via: 192.168.10.12
    address: 203.0.113.0
    port: 80
    answer: accepted
    from: node1
    through: node2
  - via: 192.168.10.13
    address: 203.0.113.0
    port: 80
    answer: accepted
    from: node1
    through: node3
  - via: 192.168.10.13
    address: 203.0.113.0
    port: 80
    answer: accepted
    from: node2
    through: node3
  - via: 192.168.10.11
    address: 203.0.113.0
    port: 80
    answer: accepted
    from: node2
    through: node1
  - via: 192.168.10.11
    address: 203.0.113.0
    port: 80
    answer: accepted
    from: node3
    through: node1
  - via: 192.168.10.12
    address: 203.0.113.0
    port: 80
    answer: accepted
    from: node3
    through: node2
probes viaRouters:
  - via: 192.168.10.1
    address: 203.0.113.0
    port: 80
    answer: accepted
    from: node1
    through: tor
  - via: 192.168.10.1
    address: 203.0.113.0
    port: 80
    answer: returned
    from: node2
    through: tor
  - via: 192.168.10.1
    address: 203.0.113.0
    port: 80
    answer: returned
    from: node3
    through: tor
probes traced:
  - via: 192.168.10.12
    source: 192.168.10.11
    address: 203.0.113.0
    port: 80
    protocol: TCP
    count: 8
    from: node1
    through: node2
    kind: node
    fates:
      - { count: 2, end: passed, node: node2, to: { address: 10.244.3.2, port: 8080 } }
      - { count: 2, end: passed, node: node2, to: { address: 10.244.1.2, port: 8080 } }
      - { count: 4, end: passed, node: node2, to: { address: 10.244.2.2, port: 8080 } }
  - via: 192.168.10.13
    source: 192.168.10.11
    address: 203.0.113.0
    port: 80
    protocol: TCP
    count: 8
    from: node1
    through: node3
    kind: node
    fates:
      - { count: 3, end: passed, node: node3, to: { address: 10.244.1.2, port: 8080 } }
      - { count: 2, end: passed, node: node3, to: { address: 10.244.3.2, port: 8080 } }
      - { count: 3, end: passed, node: node3, to: { address: 10.244.2.2, port: 8080 } }
  - via: 192.168.10.1
    source: 192.168.10.11
    address: 203.0.113.0
    port: 80
    protocol: TCP
    count: 8
    from: node1
    through: tor
    kind: router
    fates:
      - { count: 3, end: passed, node: node1 }
      - { count: 2, end: passed, node: node3 }
      - { count: 3, end: passed, node: node2 }
  - via: 192.168.10.1
    source: 192.168.10.12
    address: 203.0.113.0
    port: 80
    protocol: TCP
    count: 8
    from: node2
    through: tor
    kind: router
    fates:
      - { count: 4, end: passed, node: node1 }
      - { count: 1, end: passed, node: node2 }
      - { count: 3, end: passed, node: node3 }
  - via: 192.168.10.13
    source: 192.168.10.12
    address: 203.0.113.0
    port: 80
    protocol: TCP
    count: 8
    from: node2
    through: node3
    kind: node
    fates:
      - { count: 3, end: passed, node: node3, to: { address: 10.244.1.2, port: 8080 } }
      - { count: 4, end: passed, node: node3, to: { address: 10.244.3.2, port: 8080 } }
      - { count: 1, end: passed, node: node3, to: { address: 10.244.2.2, port: 8080 } }
  - via: 192.168.10.11
    source: 192.168.10.12
    address: 203.0.113.0
    port: 80
    protocol: TCP
    count: 8
    from: node2
    through: node1
    kind: node
    fates:
      - { count: 4, end: passed, node: node1, to: { address: 10.244.2.2, port: 8080 } }
      - { count: 3, end: passed, node: node1, to: { address: 10.244.1.2, port: 8080 } }
      - { count: 1, end: passed, node: node1, to: { address: 10.244.3.2, port: 8080 } }
  - via: 192.168.10.11
    source: 192.168.10.13
    address: 203.0.113.0
    port: 80
    protocol: TCP
    count: 8
    from: node3
    through: node1
    kind: node
    fates:
      - { count: 2, end: passed, node: node1, to: { address: 10.244.2.2, port: 8080 } }
      - { count: 2, end: passed, node: node1, to: { address: 10.244.3.2, port: 8080 } }
      - { count: 4, end: passed, node: node1, to: { address: 10.244.1.2, port: 8080 } }
  - via: 192.168.10.12
    source: 192.168.10.13
    address: 203.0.113.0
    port: 80
    protocol: TCP
    count: 8
    from: node3
    through: node2
    kind: node
    fates:
      - { count: 5, end: passed, node: node2, to: { address: 10.244.2.2, port: 8080 } }
      - { count: 2, end: passed, node: node2, to: { address: 10.244.1.2, port: 8080 } }
      - { count: 1, end: passed, node: node2, to: { address: 10.244.3.2, port: 8080 } }
  - via: 192.168.10.1
    source: 192.168.10.13
    address: 203.0.113.0
    port: 80
    protocol: TCP
    count: 8
    from: node3
    through: tor
    kind: router
    fates:
      - { count: 3, end: passed, node: node1 }
      - { count: 4, end: passed, node: node2 }
      - { count: 1, end: passed, node: node3 }
  - source: 192.168.10.1
    address: 203.0.113.0
    port: 80
    protocol: TCP
    count: 8
    from: node1
    through: node1
    kind: gateway
    fates:
      - count: 2
        end: passed
        node: node1
        interface: eth0
        to: { address: 10.244.1.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node3, isForwarded: true }
      - count: 1
        end: passed
        node: node1
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node2, isForwarded: true }
      - count: 1
        end: passed
        node: node1
        interface: eth0
        to: { address: 10.244.1.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node2, isForwarded: true }
      - count: 1
        end: passed
        node: node1
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node3, isForwarded: true }
      - count: 1
        end: passed
        node: node1
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
      - count: 1
        end: passed
        node: node1
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
      - count: 1
        end: passed
        node: node1
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node1, isForwarded: true }
  - source: 192.168.10.12
    address: 203.0.113.0
    port: 80
    protocol: TCP
    count: 8
    from: node1
    through: node1
    kind: comparison
    fates:
      - count: 1
        end: passed
        node: node1
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.12, mac: 02:00:00:00:00:12 }
        abort: { node: node2, isForwarded: true }
      - count: 1
        end: passed
        node: node1
        interface: eth0
        to: { address: 10.244.1.2, port: 8080 }
        nextHop: { address: 192.168.10.12, mac: 02:00:00:00:00:12 }
        abort: { node: node2, isForwarded: true }
      - count: 1
        end: passed
        node: node1
        interface: eth0
        to: { address: 10.244.1.2, port: 8080 }
        nextHop: { address: 192.168.10.12, mac: 02:00:00:00:00:12 }
        abort: { node: node1, isForwarded: true }
      - count: 1
        end: passed
        node: node1
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.12, mac: 02:00:00:00:00:12 }
        abort: { node: node1, isForwarded: true }
      - count: 4
        end: passed
        node: node1
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.12, mac: 02:00:00:00:00:12 }
        abort: { node: node1, isForwarded: true }
  - source: 192.168.10.1
    address: 203.0.113.0
    port: 80
    protocol: TCP
    count: 8
    from: node2
    through: node2
    kind: gateway
    fates:
      - count: 1
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.1.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node3, isForwarded: true }
      - count: 4
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node3, isForwarded: true }
      - count: 1
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node1, isForwarded: true }
      - count: 1
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node1, isForwarded: true }
      - count: 1
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node2, isForwarded: true }
  - source: 192.168.10.11
    address: 203.0.113.0
    port: 80
    protocol: TCP
    count: 8
    from: node2
    through: node2
    kind: comparison
    fates:
      - count: 1
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.1.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node3, isForwarded: true }
      - count: 3
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node2, isForwarded: true }
      - count: 1
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.1.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node2, isForwarded: true }
      - count: 1
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node1, isForwarded: true }
      - count: 1
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node2, isForwarded: true }
      - count: 1
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
  - source: 192.168.10.1
    address: 203.0.113.0
    port: 80
    protocol: TCP
    count: 8
    from: node3
    through: node3
    kind: gateway
    fates:
      - count: 1
        end: passed
        node: node3
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node1, isForwarded: true }
      - count: 3
        end: passed
        node: node3
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
      - count: 1
        end: passed
        node: node3
        interface: eth0
        to: { address: 10.244.1.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
      - count: 1
        end: passed
        node: node3
        interface: eth0
        to: { address: 10.244.1.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node3, isForwarded: true }
      - count: 1
        end: passed
        node: node3
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node3, isForwarded: true }
      - count: 1
        end: passed
        node: node3
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node1, isForwarded: true }
  - source: 192.168.10.11
    address: 203.0.113.0
    port: 80
    protocol: TCP
    count: 8
    from: node3
    through: node3
    kind: comparison
    fates:
      - count: 1
        end: passed
        node: node3
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node2, isForwarded: true }
      - count: 1
        end: passed
        node: node3
        interface: eth0
        to: { address: 10.244.1.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node3, isForwarded: true }
      - count: 1
        end: passed
        node: node3
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
      - count: 2
        end: passed
        node: node3
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node3, isForwarded: true }
      - count: 1
        end: passed
        node: node3
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node1, isForwarded: true }
      - count: 1
        end: passed
        node: node3
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node3, isForwarded: true }
      - count: 1
        end: passed
        node: node3
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node1, isForwarded: true }
probes roundTrips node2: null
