# Recorded in the lab.

base: healthy-lab
about: service default/six
cluster snapshot l2Advertisements lan metadata generation: 7
cluster snapshot peers tor metadata generation: 21
cluster snapshot bfdProfiles slow metadata generation: 3
cluster snapshot nodes node1 status conditions: [ { type: Ready, status: "True" }, { type: NetworkUnavailable, status: "False" } ]
cluster snapshot nodes node2 status conditions: [ { type: Ready, status: "True" }, { type: NetworkUnavailable, status: "False" } ]
cluster endpointSlices near-ipv4 metadata generation: 5
cluster endpointSlices routed-ipv4 metadata generation: 5
cluster endpointSlices routed-near-ipv4 metadata generation: 5
cluster endpointSlices six-ipv6 metadata generation: 5
cluster endpointSlices web-ipv4 metadata generation: 5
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
answers views node1 configuration since: 2026-12-29T10:23:49Z
answers views node1 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  L2Advertisement metallb-system/lan: "7"
  BGPPeer metallb-system/tor: "21"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "3"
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
answers views node2 configuration since: 2026-12-29T10:25:03Z
answers views node2 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/routed: "1"
  IPAddressPool metallb-system/six: "1"
  L2Advertisement metallb-system/lan: "7"
  BGPPeer metallb-system/tor: "21"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "3"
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
answers views node3 configuration since: 2026-12-29T10:26:02Z
answers views node3 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/routed: "1"
  IPAddressPool metallb-system/six: "1"
  L2Advertisement metallb-system/lan: "7"
  BGPPeer metallb-system/tor: "21"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "3"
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
probes answers node1 reach:
  - to: default
    address: 2001:db8:ffff::1
    interface: eth0
    gateway: fd00:192:168:10::1
    gatewayAnswersPing: true
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node1 tracked count: 302
probes answers node2 neighbors: [ { ip: fd00:192:168:10::200, interface: eth0, onLink: true, answers: [] } ]
probes answers node2 requests 192.168.10.200: null
probes answers node2 requests fd00:192:168:10::200: 13
probes answers node2 clients: [ { client: 2001:db8:ffff::1, interface: eth0, isAccepted: true, back: eth0 } ]
probes answers node2 connections:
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
probes answers node2 tracked count: 288
probes answers node3 neighbors:
  - ip: fd00:192:168:10::200
    interface: eth0
    onLink: true
    answers: [ { mac: 02:00:00:00:00:12, node: node2 } ]
probes answers node3 clients: [ { client: 2001:db8:ffff::1, interface: eth0, isAccepted: true, back: eth0 } ]
probes answers node3 reach:
  - to: default
    address: 2001:db8:ffff::1
    interface: eth0
    gateway: fd00:192:168:10::1
    gatewayAnswersPing: true
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node3 tracked count: 229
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
    count: 8
    from: node1
    through: node2
    kind: node
    fates:
      - { count: 3, end: passed, node: node2, to: { address: fd00:10:244:3::2, port: 8080 } }
      - { count: 4, end: passed, node: node2, to: { address: fd00:10:244:2::2, port: 8080 } }
      - { count: 1, end: passed, node: node2, to: { address: fd00:10:244:1::2, port: 8080 } }
  - via: fd00:192:168:10::200
    source: fd00:192:168:10::13
    address: fd00:192:168:10::200
    port: 80
    protocol: TCP
    count: 8
    from: node3
    through: node2
    kind: node
    fates:
      - { count: 2, end: passed, node: node2, to: { address: fd00:10:244:2::2, port: 8080 } }
      - { count: 1, end: passed, node: node2, to: { address: fd00:10:244:1::2, port: 8080 } }
      - { count: 5, end: passed, node: node2, to: { address: fd00:10:244:3::2, port: 8080 } }
  - source: fd00:192:168:10::1
    address: fd00:192:168:10::200
    port: 80
    protocol: TCP
    count: 8
    from: node2
    through: node2
    kind: gateway
    fates:
      - count: 8
        end: node
        node: node2
        interface: lo
        source: fd00:192:168:10::1
        obstacle: { why: notForwarding, to: fd00:10:244:1::2 }
  - source: fd00:192:168:10::11
    address: fd00:192:168:10::200
    port: 80
    protocol: TCP
    count: 8
    from: node2
    through: node2
    kind: comparison
    fates:
      - count: 8
        end: node
        node: node2
        interface: lo
        source: fd00:192:168:10::11
        obstacle: { why: notForwarding, to: fd00:10:244:1::2 }
probes roundTrips node2 host: fd00:192:168:10::1
probes roundTrips node2 address: fd00:192:168:10::200
