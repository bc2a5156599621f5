# Recorded in the lab.

base: healthy-lab
about: service default/near
clues backends web-1 policies: [ clients ]
clues backends web-1 ingress: [ { from: [ { ipBlock: { cidr: 192.168.10.2/32 } } ] } ]
clues backends web-2 policies: [ clients ]
clues backends web-2 ingress: [ { from: [ { ipBlock: { cidr: 192.168.10.2/32 } } ] } ]
clues backends web-3 policies: [ clients ]
clues backends web-3 ingress: [ { from: [ { ipBlock: { cidr: 192.168.10.2/32 } } ] } ]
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
answers views node1 configuration since: 2026-12-29T10:00:15Z
answers views node1 verdict layer2 reasons:
  - { code: notOwner, message: node node1 does not answer for the service }
  - { code: electionLost, message: node node3 comes first of 3 for 192.168.10.201 }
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
answers views node2 configuration since: 2026-12-29T10:00:15Z
answers views node2 verdict layer2 announces: false
answers views node2 verdict layer2 reasons:
  - { code: notOwner, message: node node2 does not answer for the service }
  - { code: electionLost, message: node node3 comes first of 3 for 192.168.10.201 }
answers views node2 verdict layer2 interfaces: []
answers views node2 verdict announced layer2: []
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
answers views node3 configuration since: 2026-12-29T10:00:15Z
answers views node3 verdict layer2 announces: true
answers views node3 verdict layer2 reasons: [ { code: owner, message: first of 3 candidates for 192.168.10.201 } ]
answers views node3 verdict layer2 interfaces: all
answers views node3 verdict announced layer2: [ 192.168.10.201 ]
probes answers node1 neighbors:
  - ip: 192.168.10.201
    interface: eth0
    onLink: true
    answers: [ { mac: 02:00:00:00:00:13, node: node3 } ]
probes answers node1 clients: [ { client: 192.168.10.2, interface: eth0, isAccepted: true, back: eth0 } ]
probes answers node1 connections:
  - address: 192.168.10.201
    port: 80
    to: address
    isOpen: false
    why: no answer
    isRefused: false
  - { address: 10.96.0.12, port: 80, to: clusterIP, isOpen: true }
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
    isOpen: false
    why: no answer
    isRefused: false
    answersPing: true
    leavesBy: eth0
  - address: 10.244.3.2
    port: 8080
    to: endpoint
    on: node3
    isOpen: false
    why: no answer
    isRefused: false
    answersPing: true
    leavesBy: eth0
probes answers node1 reach:
  - { to: client, address: 192.168.10.2, interface: eth0, answersPing: true }
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node1 tracked count: 656
probes answers node2 neighbors:
  - ip: 192.168.10.201
    interface: eth0
    onLink: true
    answers: [ { mac: 02:00:00:00:00:13, node: node3 } ]
probes answers node2 requests 192.168.10.200: null
probes answers node2 clients: [ { client: 192.168.10.2, interface: eth0, isAccepted: true, back: eth0 } ]
probes answers node2 connections:
  - address: 192.168.10.201
    port: 80
    to: address
    isOpen: false
    why: no answer
    isRefused: false
  - { address: 10.96.0.12, port: 80, to: clusterIP, isOpen: true }
  - address: 10.244.1.2
    port: 8080
    to: endpoint
    on: node1
    isOpen: false
    why: no answer
    isRefused: false
    answersPing: true
    leavesBy: eth0
  - address: 10.244.2.2
    port: 8080
    to: endpoint
    on: node2
    isOpen: true
    interface: cni0
  - address: 10.244.3.2
    port: 8080
    to: endpoint
    on: node3
    isOpen: false
    why: no answer
    isRefused: false
    answersPing: true
    leavesBy: eth0
probes answers node2 reach:
  - { to: client, address: 192.168.10.2, interface: eth0, answersPing: true }
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node2 tracked count: 214
probes answers node3 neighbors: [ { ip: 192.168.10.201, interface: eth0, onLink: true, answers: [] } ]
probes answers node3 requests 192.168.10.201: 27
probes answers node3 clients: [ { client: 192.168.10.2, interface: eth0, isAccepted: true, back: eth0 } ]
probes answers node3 connections:
  - { address: 192.168.10.201, port: 80, to: address, isOpen: true }
  - { address: 10.96.0.12, port: 80, to: clusterIP, isOpen: true }
  - address: 10.244.1.2
    port: 8080
    to: endpoint
    on: node1
    isOpen: false
    why: no answer
    isRefused: false
    answersPing: true
    leavesBy: eth0
  - address: 10.244.2.2
    port: 8080
    to: endpoint
    on: node2
    isOpen: false
    why: no answer
    isRefused: false
    answersPing: true
    leavesBy: eth0
  - address: 10.244.3.2
    port: 8080
    to: endpoint
    on: node3
    isOpen: true
    interface: cni0
probes answers node3 reach:
  - { to: client, address: 192.168.10.2, interface: eth0, answersPing: true }
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node3 tracked count: 781
probes attempts:
  - via: 192.168.10.201
    address: 192.168.10.201
    port: 80
    answer: none
    from: node1
    through: node3
  - via: 192.168.10.201
    address: 192.168.10.201
    port: 80
    answer: none
    from: node2
    through: node3
probes traced:
  - via: 192.168.10.201
    source: 192.168.10.11
    address: 192.168.10.201
    port: 80
    protocol: TCP
    count: 48
    from: node1
    through: node3
    kind: node
    fates: [ { count: 48, end: node, node: node3, interface: eth0, source: 192.168.10.11 } ]
  - via: 192.168.10.201
    source: 192.168.10.12
    address: 192.168.10.201
    port: 80
    protocol: TCP
    count: 48
    from: node2
    through: node3
    kind: node
    fates: [ { count: 48, end: node, node: node3, interface: eth0, source: 192.168.10.12 } ]
  - source: 192.168.10.2
    address: 192.168.10.201
    port: 80
    protocol: TCP
    count: 8
    from: node3
    through: node3
    kind: client
    fates:
      - count: 8
        end: passed
        node: node3
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.2, mac: 02:00:00:00:00:02 }
        abort: { node: node3, isForwarded: true }
  - source: 192.168.10.11
    address: 192.168.10.201
    port: 80
    protocol: TCP
    count: 8
    from: node3
    through: node3
    kind: comparison
    fates: [ { count: 8, end: node, node: node3, interface: lo, source: 192.168.10.11 } ]
probes roundTrips node2: null
probes roundTrips node3:
  node: node3
  host: 192.168.10.2
  address: 192.168.10.201
  arrivedOn: node3
  answersNode: true
probes requests:
  node1:
    - { ip: 192.168.10.201, mac: 02:00:00:00:00:12, arrivedOn: eth0, isAnswered: false }
    - { ip: 192.168.10.201, mac: 02:00:00:00:00:13, arrivedOn: eth0, isAnswered: false }
  node2:
    - { ip: 192.168.10.201, mac: 02:00:00:00:00:11, arrivedOn: eth0, isAnswered: false }
    - { ip: 192.168.10.201, mac: 02:00:00:00:00:13, arrivedOn: eth0, isAnswered: false }
  node3:
    - { ip: 192.168.10.201, mac: 02:00:00:00:00:11, arrivedOn: eth0, isAnswered: true }
    - { ip: 192.168.10.201, mac: 02:00:00:00:00:12, arrivedOn: eth0, isAnswered: true }
probes arrived: { 192.168.10.201: 4 }
client: 192.168.10.2
