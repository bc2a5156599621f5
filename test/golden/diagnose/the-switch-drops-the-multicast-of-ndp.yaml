# Recorded on a real cluster.

base: healthy-cluster
about: service default/six
answers views node1 verdict layer2 reasons:
  - { code: notOwner, message: node node1 does not answer for the service }
  - { code: electionLost, message: node node2 comes first of 3 for fd00:192:168:10::200 }
answers views node1 verdict bgp reasons: [ { code: notOwner, message: no BGPAdvertisement for pool six selects node node1 } ]
answers views node2 verdict layer2 reasons: [ { code: owner, message: first of 3 candidates for fd00:192:168:10::200 } ]
answers views node2 verdict bgp reasons: [ { code: notOwner, message: no BGPAdvertisement for pool six selects node node2 } ]
answers views node2 verdict announced layer2: [ fd00:192:168:10::200 ]
answers views node3 verdict layer2 reasons:
  - { code: notOwner, message: node node3 does not answer for the service }
  - { code: electionLost, message: node node2 comes first of 3 for fd00:192:168:10::200 }
answers views node3 verdict bgp reasons: [ { code: notOwner, message: no BGPAdvertisement for pool six selects node node3 } ]
probes answers node1 neighbors: [ { ip: fd00:192:168:10::200, interface: eth0, onLink: true, answers: [] } ]
probes answers node1 clients: [ { client: 2001:db8:ffff::1, interface: eth0, isAccepted: true, back: eth0 } ]
probes answers node1 connections:
  - { address: fd00:192:168:10::200, port: 80, to: address, isOpen: true }
  - { address: fd00:10:96::a71e, port: 80, to: clusterIP, isOpen: true }
  - address: fd00:10:244:3::2
    port: 8080
    to: endpoint
    on: node3
    isOpen: true
    interface: eth0
    gateway: fd00:192:168:10::13
  - address: fd00:10:244:2::3
    port: 8080
    to: endpoint
    on: node2
    isOpen: true
    interface: eth0
    gateway: fd00:192:168:10::12
  - address: fd00:10:244:1::3
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: cni0
probes answers node1 reach:
  - to: default
    address: 2001:db8:ffff::1
    interface: eth0
    gateway: fd00:192:168:10::1
    gatewayAnswersPing: true
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node1 tracked count: 604
probes answers node2 neighbors: [ { ip: fd00:192:168:10::200, interface: eth0, onLink: true, answers: [] } ]
probes answers node2 requests 192.168.10.200: null
probes answers node2 requests fd00:192:168:10::200: 13
probes answers node2 clients: [ { client: 2001:db8:ffff::1, interface: eth0, isAccepted: true, back: eth0 } ]
probes answers node2 connections:
  - { address: fd00:192:168:10::200, port: 80, to: address, isOpen: true }
  - { address: fd00:10:96::a71e, port: 80, to: clusterIP, isOpen: true }
  - address: fd00:10:244:3::2
    port: 8080
    to: endpoint
    on: node3
    isOpen: true
    interface: eth0
    gateway: fd00:192:168:10::13
  - address: fd00:10:244:2::3
    port: 8080
    to: endpoint
    on: node2
    isOpen: true
    interface: cni0
  - address: fd00:10:244:1::3
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: eth0
    gateway: fd00:192:168:10::11
probes answers node2 reach:
  - to: default
    address: 2001:db8:ffff::1
    interface: eth0
    gateway: fd00:192:168:10::1
    gatewayAnswersPing: true
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node2 tracked count: 509
probes answers node3 neighbors: [ { ip: fd00:192:168:10::200, interface: eth0, onLink: true, answers: [] } ]
probes answers node3 clients: [ { client: 2001:db8:ffff::1, interface: eth0, isAccepted: true, back: eth0 } ]
probes answers node3 connections:
  - { address: fd00:192:168:10::200, port: 80, to: address, isOpen: true }
  - { address: fd00:10:96::a71e, port: 80, to: clusterIP, isOpen: true }
  - address: fd00:10:244:3::2
    port: 8080
    to: endpoint
    on: node3
    isOpen: true
    interface: cni0
  - address: fd00:10:244:2::3
    port: 8080
    to: endpoint
    on: node2
    isOpen: true
    interface: eth0
    gateway: fd00:192:168:10::12
  - address: fd00:10:244:1::3
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: eth0
    gateway: fd00:192:168:10::11
probes answers node3 reach:
  - to: default
    address: 2001:db8:ffff::1
    interface: eth0
    gateway: fd00:192:168:10::1
    gatewayAnswersPing: true
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node3 tracked count: 334
probes attempts: []
probes traced:
  - source: fd00:192:168:10::1
    address: fd00:192:168:10::200
    port: 80
    protocol: TCP
    count: 8
    from: node2
    through: node2
    kind: gateway
    fates:
      - count: 5
        end: passed
        node: node2
        interface: eth0
        to: { address: fd00:10:244:3::2, port: 8080 }
        nextHop: { address: fd00:192:168:10::1, mac: 02:00:00:00:00:01 }
        abort: { node: node2, isForwarded: true }
      - count: 1
        end: passed
        node: node2
        interface: eth0
        to: { address: fd00:10:244:2::3, port: 8080 }
        nextHop: { address: fd00:192:168:10::1, mac: 02:00:00:00:00:01 }
        abort: { node: node2, isForwarded: true }
      - count: 2
        end: passed
        node: node2
        interface: eth0
        to: { address: fd00:10:244:1::3, port: 8080 }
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
      - count: 4
        end: passed
        node: node2
        interface: eth0
        to: { address: fd00:10:244:1::3, port: 8080 }
        nextHop: { address: fd00:192:168:10::11, mac: 02:00:00:00:00:11 }
      - count: 3
        end: passed
        node: node2
        interface: eth0
        to: { address: fd00:10:244:3::2, port: 8080 }
        nextHop: { address: fd00:192:168:10::11, mac: 02:00:00:00:00:11 }
      - count: 1
        end: passed
        node: node2
        interface: eth0
        to: { address: fd00:10:244:2::3, port: 8080 }
        nextHop: { address: fd00:192:168:10::11, mac: 02:00:00:00:00:11 }
probes roundTrips node2 host: fd00:192:168:10::1
probes roundTrips node2 address: fd00:192:168:10::200
probes requests: { node1: [], node2: [], node3: [] }
probes arrived: { fd00:192:168:10::200: 0 }
