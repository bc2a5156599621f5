# Recorded in the lab.

base: healthy-lab
cluster configurationStates speaker-node1 metadata annotations metallb.io/host-addresses: '{"gateways":["192.168.10.1","fd00:192:168:10::1"],"addresses":["10.244.1.1","10.254.0.11","192.168.10.11","fd00:10:244:1::1","fd00:192:168:10::11"],"subnets":["10.244.1.0/24","10.254.0.0/24","192.168.10.0/24","fd00:10:244:1::/64","fd00:192:168:10::/64"]}'
cluster configurationStates speaker-node2 metadata annotations metallb.io/host-addresses: '{"gateways":["192.168.10.1","fd00:192:168:10::1"],"addresses":["10.244.2.1","10.254.0.12","192.168.10.12","fd00:10:244:2::1","fd00:192:168:10::12"],"subnets":["10.244.2.0/24","10.254.0.0/24","192.168.10.0/24","fd00:10:244:2::/64","fd00:192:168:10::/64"]}'
cluster configurationStates speaker-node3 metadata annotations metallb.io/host-addresses: '{"gateways":["192.168.10.1","fd00:192:168:10::1"],"addresses":["10.244.3.1","10.254.0.13","192.168.10.13","fd00:10:244:3::1","fd00:192:168:10::13"],"subnets":["10.244.3.0/24","10.254.0.0/24","192.168.10.0/24","fd00:10:244:3::/64","fd00:192:168:10::/64"]}'
cluster services near status conditions:
  - type: metallb.io/AddressAllocated
    status: "True"
    reason: Allocated
    message: holds 192.168.10.201 from pool lan
  - type: metallb.io/AllocatedFromPool
    status: "True"
    reason: Annotated
    message: lan
  - type: metallb.io/LastAddresses
    status: "True"
    reason: Annotated
    message: default/near=192.168.10.201
cluster services routed status conditions:
  - type: metallb.io/AddressAllocated
    status: "True"
    reason: Allocated
    message: holds 203.0.113.0 from pool routed
  - type: metallb.io/AllocatedFromPool
    status: "True"
    reason: Annotated
    message: routed
  - type: metallb.io/LastAddresses
    status: "True"
    reason: Annotated
    message: default/routed=203.0.113.0
cluster services routed-near status conditions:
  - type: metallb.io/AddressAllocated
    status: "True"
    reason: Allocated
    message: holds 203.0.113.1 from pool routed
  - type: metallb.io/AllocatedFromPool
    status: "True"
    reason: Annotated
    message: routed
  - type: metallb.io/LastAddresses
    status: "True"
    reason: Annotated
    message: default/routed-near=203.0.113.1
cluster services six status conditions:
  - type: metallb.io/AddressAllocated
    status: "True"
    reason: Allocated
    message: holds fd00:192:168:10::200 from pool six
  - type: metallb.io/AllocatedFromPool
    status: "True"
    reason: Annotated
    message: six
  - type: metallb.io/LastAddresses
    status: "True"
    reason: Annotated
    message: default/six=fd00:192:168:10::200
cluster services web status conditions:
  - type: metallb.io/AddressAllocated
    status: "True"
    reason: Allocated
    message: holds 192.168.10.200 from pool lan
  - type: metallb.io/AllocatedFromPool
    status: "True"
    reason: Annotated
    message: lan
  - type: metallb.io/LastAddresses
    status: "True"
    reason: Annotated
    message: default/web=192.168.10.200
cluster partlyRead: []
answers views node1 speaker reports node1 forwarding: unknown
answers views node1 speaker reports node1 portless: true
answers views node1 speaker reports node1 outdated: false
answers views node1 speaker reports node1 addresses: []
answers views node1 speaker reports node2 forwarding: unknown
answers views node1 speaker reports node2 subnets:
  - 10.244.2.0/24
  - 10.254.0.0/24
  - 192.168.10.0/24
  - fd00:10:244:2::/64
  - fd00:192:168:10::/64
answers views node1 speaker reports node2 portless: true
answers views node1 speaker reports node2 outdated: false
answers views node1 speaker reports node2 addresses: []
answers views node1 speaker reports node3 forwarding: unknown
answers views node1 speaker reports node3 portless: true
answers views node1 speaker reports node3 outdated: false
answers views node1 speaker reports node3 addresses: []
answers views node1 speaker state: Active
answers views node1 configuration since: 2027-01-04T04:13:52Z
answers views node1 verdict role: Standby
answers views node1 learned:
  dataPlane:
    kind: unknown
    message: it is not known what translates the Services (kube-proxy does not answer)
  blockedChecks: []
answers views node1 timers: [ { peer: tor, holdMs: 9000, bfdMs: 5000 } ]
answers views node2 speaker reports node2 forwarding: unknown
answers views node2 speaker reports node2 subnets:
  - 10.244.2.0/24
  - 10.254.0.0/24
  - 192.168.10.0/24
  - fd00:10:244:2::/64
  - fd00:192:168:10::/64
answers views node2 speaker reports node2 portless: true
answers views node2 speaker reports node2 outdated: false
answers views node2 speaker reports node2 addresses: []
answers views node2 speaker reports node1 forwarding: unknown
answers views node2 speaker reports node1 portless: true
answers views node2 speaker reports node1 outdated: false
answers views node2 speaker reports node1 addresses: []
answers views node2 speaker reports node3 forwarding: unknown
answers views node2 speaker reports node3 portless: true
answers views node2 speaker reports node3 outdated: false
answers views node2 speaker reports node3 addresses: []
answers views node2 speaker state: Active
answers views node2 configuration since: 2027-01-04T04:13:52Z
answers views node2 verdict role: Owner
answers views node2 verdict clients:
  at: being called
  message: gratuitous packets are repeated, because another speaker may have announced the address
answers views node2 learned:
  dataPlane:
    kind: unknown
    message: it is not known what translates the Services (kube-proxy does not answer)
  blockedChecks: []
answers views node2 failedProbes: [ { node: node3, answersByTcp: false } ]
answers views node2 timers: [ { peer: tor, holdMs: 9000, bfdMs: 5000 } ]
answers views node3 speaker members: [ node1, node3 ]
answers views node3 speaker interfaces node2: null
answers views node3 speaker reports node3 forwarding: unknown
answers views node3 speaker reports node3 portless: true
answers views node3 speaker reports node3 outdated: false
answers views node3 speaker reports node3 addresses: []
answers views node3 speaker reports node2: null
answers views node3 speaker reports node1 forwarding: unknown
answers views node3 speaker reports node1 portless: true
answers views node3 speaker reports node1 outdated: false
answers views node3 speaker reports node1 addresses: []
answers views node3 speaker state: Active
answers views node3 configuration since: 2027-01-04T04:13:52Z
answers views node3 verdict layer2 reasons:
  - { code: notOwner, message: node node3 does not answer for the service }
  - { code: electionLost, message: node node1 comes first of 2 for 192.168.10.200 }
answers views node3 verdict role: Standby
answers views node3 learned:
  dataPlane:
    kind: unknown
    message: it is not known what translates the Services (kube-proxy does not answer)
  blockedChecks: []
answers views node3 failedProbes: [ { node: node2, answersByTcp: false } ]
answers views node3 timers: [ { peer: tor, holdMs: 9000, bfdMs: 5000 } ]
probes answers node1 neighbors:
  - ip: 192.168.10.200
    interface: eth0
    onLink: true
    answers: [ { mac: 02:00:00:00:00:12, node: node3 } ]
probes answers node1 connections:
  - { address: 192.168.10.200, port: 80, to: address, isOpen: true }
  - { address: 10.96.0.11, port: 80, to: clusterIP, isOpen: true }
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
    isOpen: false
    why: no answer
    isRefused: false
    answersPing: false
    leavesBy: eth0
probes answers node1 tracked count: 294
probes answers node2 requests 192.168.10.200: 111
probes answers node2 connections:
  - address: 192.168.10.200
    port: 80
    to: address
    isOpen: false
    why: no answer
    isRefused: false
  - { address: 10.96.0.11, port: 80, to: clusterIP, isOpen: true }
  - address: 10.244.1.2
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: eth0
    gateway: 192.168.10.11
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
    answersPing: false
    leavesBy: eth0
probes answers node2 tracked count: 401
probes answers node3 neighbors: [ { ip: 192.168.10.200, interface: eth0, onLink: true, answers: [] } ]
probes answers node3 interfaces eth0 mac: 02:00:00:00:00:12
probes answers node3 connections:
  - address: 192.168.10.200
    port: 80
    to: address
    isOpen: false
    why: no answer
    isRefused: false
  - address: 10.96.0.11
    port: 80
    to: clusterIP
    isOpen: false
    why: no answer
    isRefused: false
  - address: 10.244.1.2
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: eth0
    gateway: 192.168.10.11
  - address: 10.244.2.2
    port: 8080
    to: endpoint
    on: node2
    isOpen: false
    why: no answer
    isRefused: false
    answersPing: false
    leavesBy: eth0
  - address: 10.244.3.2
    port: 8080
    to: endpoint
    on: node3
    isOpen: true
    interface: cni0
probes answers node3 tracked count: 280
probes attempts:
  - via: 192.168.10.200
    address: 192.168.10.200
    port: 80
    answer: accepted
    from: node1
    through: node2
probes traced:
  - via: 192.168.10.200
    source: 192.168.10.11
    address: 192.168.10.200
    port: 80
    protocol: TCP
    count: 48
    from: node1
    through: node2
    kind: node
    fates:
      - count: 8
        end: network
        node: node1
        interface: eth0
        next: node2
        source: 192.168.10.11
        to: { address: 10.244.2.2, port: 8080 }
      - { count: 19, end: passed, node: node2, to: { address: 10.244.1.2, port: 8080 } }
      - count: 5
        end: network
        node: node2
        interface: eth0
        next: node3
        source: 192.168.10.12
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.13, mac: 02:00:00:00:00:12 }
      - { count: 9, end: passed, node: node2, to: { address: 10.244.2.2, port: 8080 } }
      - { count: 7, end: passed, node: node2, to: { address: 10.244.3.2, port: 8080 } }
  - source: 192.168.10.1
    address: 192.168.10.200
    port: 80
    protocol: TCP
    count: 8
    from: node2
    through: node2
    kind: gateway
    fates:
      - count: 6
        end: network
        node: node2
        interface: eth0
        next: node3
        source: 192.168.10.12
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.13, mac: 02:00:00:00:00:12 }
      - count: 2
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node2, isForwarded: true }
  - source: 192.168.10.11
    address: 192.168.10.200
    port: 80
    protocol: TCP
    count: 8
    from: node2
    through: node2
    kind: comparison
    fates:
      - count: 3
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node2, isForwarded: true }
      - count: 3
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.1.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node2, isForwarded: true }
      - count: 2
        end: network
        node: node2
        interface: eth0
        next: node3
        source: 192.168.10.12
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.13, mac: 02:00:00:00:00:12 }
probes unresolved: [ { from: node3, via: 192.168.10.200, through: node2 } ]
probes requests:
  node1:
    - { ip: 192.168.10.200, mac: 02:00:00:00:00:12, arrivedOn: eth0, isAnswered: false }
    - { ip: 192.168.10.200, mac: 02:00:00:00:00:12, arrivedOn: eth0, isAnswered: false }
  node2:
    - { ip: 192.168.10.200, mac: 02:00:00:00:00:11, arrivedOn: eth0, isAnswered: true }
    - { ip: 192.168.10.200, mac: 02:00:00:00:00:12, arrivedOn: eth0, isAnswered: true }
  node3:
    - { ip: 192.168.10.200, mac: 02:00:00:00:00:11, arrivedOn: eth0, isAnswered: false }
    - { ip: 192.168.10.200, mac: 02:00:00:00:00:12, arrivedOn: eth0, isAnswered: false }
probes arrived: { 192.168.10.200: 8 }
