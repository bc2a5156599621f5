# Recorded in the lab.

base: healthy-lab
about: service default/six
answers views node1 speaker reports node1 forwarding: unknown
answers views node1 speaker reports node1 portless: true
answers views node1 speaker reports node2 forwarding: unknown
answers views node1 speaker reports node2 subnets:
  - 10.244.2.0/24
  - 10.254.0.0/24
  - 192.168.10.0/24
  - fd00:10:244:2::/64
  - fd00:192:168:10::/64
answers views node1 speaker reports node2 portless: true
answers views node1 speaker reports node3 forwarding: unknown
answers views node1 speaker reports node3 portless: true
answers views node1 configuration since: 2026-12-30T14:29:11Z
answers views node1 verdict layer2 reasons:
  - { code: notOwner, message: node node1 does not answer for the service }
  - { code: electionLost, message: node node2 comes first of 3 for fd00:192:168:10::200 }
answers views node1 verdict bgp reasons: [ { code: notOwner, message: no BGPAdvertisement for pool six selects node node1 } ]
answers views node2 speaker reports node2 forwarding: unknown
answers views node2 speaker reports node2 subnets:
  - 10.244.2.0/24
  - 10.254.0.0/24
  - 192.168.10.0/24
  - fd00:10:244:2::/64
  - fd00:192:168:10::/64
answers views node2 speaker reports node2 portless: true
answers views node2 speaker reports node1 forwarding: unknown
answers views node2 speaker reports node1 portless: true
answers views node2 speaker reports node3 forwarding: unknown
answers views node2 speaker reports node3 portless: true
answers views node2 configuration since: 2026-12-30T14:29:11Z
answers views node2 verdict layer2 reasons: [ { code: owner, message: first of 3 candidates for fd00:192:168:10::200 } ]
answers views node2 verdict bgp reasons: [ { code: notOwner, message: no BGPAdvertisement for pool six selects node node2 } ]
answers views node2 verdict announced layer2: [ fd00:192:168:10::200 ]
answers views node3 speaker reports node3 forwarding: unknown
answers views node3 speaker reports node3 portless: true
answers views node3 speaker reports node2 forwarding: unknown
answers views node3 speaker reports node2 subnets:
  - 10.244.2.0/24
  - 10.254.0.0/24
  - 192.168.10.0/24
  - fd00:10:244:2::/64
  - fd00:192:168:10::/64
answers views node3 speaker reports node2 portless: true
answers views node3 speaker reports node1 forwarding: unknown
answers views node3 speaker reports node1 portless: true
answers views node3 configuration since: 2026-12-30T14:29:11Z
answers views node3 verdict layer2 reasons:
  - { code: notOwner, message: node node3 does not answer for the service }
  - { code: electionLost, message: node node2 comes first of 3 for fd00:192:168:10::200 }
answers views node3 verdict bgp reasons: [ { code: notOwner, message: no BGPAdvertisement for pool six selects node node3 } ]
probes answers node1 neighbors:
  - ip: fd00:192:168:10::200
    interface: eth0
    onLink: true
    answers: [ { mac: 02:00:00:00:00:12, node: node2 } ]
probes answers node1 clients: [ { client: 2001:db8:ffff::1, interface: eth0, isAccepted: true, back: eth0 } ]
probes answers node1 connections:
  - { address: fd00:192:168:10::200, port: 80, to: address, isOpen: true }
  - { address: fd00:10:96::a, port: 80, to: clusterIP, isOpen: true }
  - address: fd00:10:244:1::2
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: cni0
  - address: fd00:10:244:2::2
    port: 8080
    to: endpoint
    on: node2
    isOpen: true
    interface: eth0
    gateway: fd00:192:168:10::12
  - address: fd00:10:244:3::2
    port: 8080
    to: endpoint
    on: node3
    isOpen: true
    interface: eth0
    gateway: fd00:192:168:10::13
probes answers node1 reach:
  - to: default
    address: 2001:db8:ffff::1
    interface: eth0
    gateway: fd00:192:168:10::1
    gatewayAnswersPing: true
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node1 tracked count: 244
probes answers node2 neighbors: [ { ip: fd00:192:168:10::200, interface: eth0, onLink: true, answers: [] } ]
probes answers node2 requests 192.168.10.200: null
probes answers node2 requests fd00:192:168:10::200: 25
probes answers node2 clients: [ { client: 2001:db8:ffff::1, interface: eth0, isAccepted: true, back: eth0 } ]
probes answers node2 connections:
  - address: fd00:192:168:10::200
    port: 80
    to: address
    isOpen: false
    why: rejected by a firewall
    isRefused: false
    isProhibited: true
  - address: fd00:10:96::a
    port: 80
    to: clusterIP
    isOpen: false
    why: rejected by a firewall
    isRefused: false
    isProhibited: true
  - address: fd00:10:244:1::2
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: eth0
    gateway: fd00:192:168:10::11
  - address: fd00:10:244:2::2
    port: 8080
    to: endpoint
    on: node2
    isOpen: true
    interface: cni0
  - address: fd00:10:244:3::2
    port: 8080
    to: endpoint
    on: node3
    isOpen: true
    interface: eth0
    gateway: fd00:192:168:10::13
probes answers node2 reach:
  - to: default
    address: 2001:db8:ffff::1
    interface: eth0
    gateway: fd00:192:168:10::1
    gatewayAnswersPing: true
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node2 tracked count: 351
probes answers node3 neighbors:
  - ip: fd00:192:168:10::200
    interface: eth0
    onLink: true
    answers: [ { mac: 02:00:00:00:00:12, node: node2 } ]
probes answers node3 clients: [ { client: 2001:db8:ffff::1, interface: eth0, isAccepted: true, back: eth0 } ]
probes answers node3 connections:
  - { address: fd00:192:168:10::200, port: 80, to: address, isOpen: true }
  - { address: fd00:10:96::a, port: 80, to: clusterIP, isOpen: true }
  - address: fd00:10:244:1::2
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: eth0
    gateway: fd00:192:168:10::11
  - address: fd00:10:244:2::2
    port: 8080
    to: endpoint
    on: node2
    isOpen: true
    interface: eth0
    gateway: fd00:192:168:10::12
  - address: fd00:10:244:3::2
    port: 8080
    to: endpoint
    on: node3
    isOpen: true
    interface: cni0
probes answers node3 reach:
  - to: default
    address: 2001:db8:ffff::1
    interface: eth0
    gateway: fd00:192:168:10::1
    gatewayAnswersPing: true
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node3 tracked count: 231
probes attempts:
  - via: fd00:192:168:10::200
    address: fd00:192:168:10::200
    port: 80
    answer: accepted
    from: node1
    through: node2
  - via: fd00:192:168:10::200
    address: fd00:192:168:10::200
    port: 80
    answer: accepted
    from: node3
    through: node2
probes traced:
  - via: fd00:192:168:10::200
    source: fd00:192:168:10::11
    address: fd00:192:168:10::200
    port: 80
    protocol: TCP
    count: 48
    from: node1
    through: node2
    kind: node
    fates:
      - count: 12
        end: passed
        node: node2
        to: { address: fd00:10:244:3::2, port: 8080 }
      - count: 24
        end: passed
        node: node2
        to: { address: fd00:10:244:2::2, port: 8080 }
      - count: 12
        end: passed
        node: node2
        to: { address: fd00:10:244:1::2, port: 8080 }
  - via: fd00:192:168:10::200
    source: fd00:192:168:10::13
    address: fd00:192:168:10::200
    port: 80
    protocol: TCP
    count: 48
    from: node3
    through: node2
    kind: node
    fates:
      - count: 12
        end: passed
        node: node2
        to: { address: fd00:10:244:3::2, port: 8080 }
      - count: 17
        end: passed
        node: node2
        to: { address: fd00:10:244:1::2, port: 8080 }
      - count: 19
        end: passed
        node: node2
        to: { address: fd00:10:244:2::2, port: 8080 }
  - source: fd00:192:168:10::1
    address: fd00:192:168:10::200
    port: 80
    protocol: TCP
    count: 8
    from: node2
    through: node2
    kind: gateway
    fates:
      - count: 4
        end: passed
        node: node2
        interface: eth0
        to: { address: fd00:10:244:1::2, port: 8080 }
        nextHop: { address: fd00:192:168:10::1, mac: 02:00:00:00:00:01 }
        abort: { node: node2, isForwarded: true }
      - count: 2
        end: passed
        node: node2
        interface: eth0
        to: { address: fd00:10:244:2::2, port: 8080 }
        nextHop: { address: fd00:192:168:10::1, mac: 02:00:00:00:00:01 }
        abort: { node: node2, isForwarded: true }
      - count: 2
        end: passed
        node: node2
        interface: eth0
        to: { address: fd00:10:244:3::2, port: 8080 }
        nextHop: { address: fd00:192:168:10::1, mac: 02:00:00:00:00:01 }
        abort: { node: node2, isForwarded: true }
  - source: fd00:192:168:10::11
    address: fd00:192:168:10::200
    port: 80
    protocol: TCP
    count: 8
    from: node2
    through: node2
    kind: comparison
    fates:
      - count: 2
        end: passed
        node: node2
        interface: eth0
        to: { address: fd00:10:244:3::2, port: 8080 }
        nextHop: { address: fd00:192:168:10::11, mac: 02:00:00:00:00:11 }
        abort: { node: node2, isForwarded: true }
      - count: 4
        end: passed
        node: node2
        interface: eth0
        to: { address: fd00:10:244:1::2, port: 8080 }
        nextHop: { address: fd00:192:168:10::11, mac: 02:00:00:00:00:11 }
        abort: { node: node2, isForwarded: true }
      - count: 2
        end: passed
        node: node2
        interface: eth0
        to: { address: fd00:10:244:2::2, port: 8080 }
        nextHop: { address: fd00:192:168:10::11, mac: 02:00:00:00:00:11 }
        abort: { node: node2, isForwarded: true }
probes roundTrips node2 host: fd00:192:168:10::1
probes roundTrips node2 address: fd00:192:168:10::200
probes requests:
  node1:
    - ip: fd00:192:168:10::200
      mac: 02:00:00:00:00:12
      arrivedOn: eth0
      isAnswered: false
    - ip: fd00:192:168:10::200
      mac: 02:00:00:00:00:13
      arrivedOn: eth0
      isAnswered: false
  node2:
    - ip: fd00:192:168:10::200
      mac: 02:00:00:00:00:11
      arrivedOn: eth0
      isAnswered: true
    - ip: fd00:192:168:10::200
      mac: 02:00:00:00:00:13
      arrivedOn: eth0
      isAnswered: true
    - ip: fd00:192:168:10::200
      mac: 02:00:00:00:00:01
      arrivedOn: eth0
      isAnswered: true
  node3:
    - ip: fd00:192:168:10::200
      mac: 02:00:00:00:00:11
      arrivedOn: eth0
      isAnswered: false
    - ip: fd00:192:168:10::200
      mac: 02:00:00:00:00:12
      arrivedOn: eth0
      isAnswered: false
probes arrived: { fd00:192:168:10::200: 4 }
