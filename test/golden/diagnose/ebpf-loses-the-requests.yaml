# Recorded in the lab.

base: healthy-lab
about: service default/near
cluster snapshot l2Advertisements lan metadata generation: 7
cluster snapshot peers tor metadata generation: 21
cluster snapshot bfdProfiles slow metadata generation: 3
cluster snapshot nodes node1 status conditions: [ { type: Ready, status: "True" }, { type: NetworkUnavailable, status: "False" } ]
cluster snapshot nodes node2 status conditions: [ { type: Ready, status: "True" }, { type: NetworkUnavailable, status: "False" } ]
cluster snapshot nodes node3 status conditions: [ { type: Ready, status: "True" }, { type: NetworkUnavailable, status: "False" } ]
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
answers views node2 configuration since: 2026-12-29T10:23:49Z
answers views node2 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  L2Advertisement metallb-system/lan: "7"
  BGPPeer metallb-system/tor: "21"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "3"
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
answers views node3 configuration since: 2026-12-29T10:23:49Z
answers views node3 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  L2Advertisement metallb-system/lan: "7"
  BGPPeer metallb-system/tor: "21"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "3"
answers views node3 verdict layer2 announces: true
answers views node3 verdict layer2 reasons: [ { code: owner, message: first of 3 candidates for 192.168.10.201 } ]
answers views node3 verdict layer2 interfaces: all
answers views node3 verdict announced layer2: [ 192.168.10.201 ]
probes answers node1 neighbors:
  - ip: 192.168.10.201
    interface: eth0
    onLink: true
    answers: [ { mac: 02:00:00:00:00:13, node: node3 } ]
probes answers node1 connections:
  - { address: 192.168.10.201, port: 80, to: address, isOpen: true }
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
probes answers node1 tracked count: 454
probes answers node2 neighbors:
  - ip: 192.168.10.201
    interface: eth0
    onLink: true
    answers: [ { mac: 02:00:00:00:00:13, node: node3 } ]
probes answers node2 requests 192.168.10.200: null
probes answers node2 connections:
  - { address: 192.168.10.201, port: 80, to: address, isOpen: true }
  - { address: 10.96.0.12, port: 80, to: clusterIP, isOpen: true }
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
    isOpen: true
    interface: eth0
    gateway: 192.168.10.13
probes answers node2 tracked count: 448
probes answers node3 neighbors: [ { ip: 192.168.10.201, interface: eth0, onLink: true, answers: [] } ]
probes answers node3 requests 192.168.10.201: 44
probes answers node3 connections:
  - { address: 192.168.10.201, port: 80, to: address, isOpen: true }
  - { address: 10.96.0.12, port: 80, to: clusterIP, isOpen: true }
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
    interface: eth0
    gateway: 192.168.10.12
  - address: 10.244.3.2
    port: 8080
    to: endpoint
    on: node3
    isOpen: true
    interface: cni0
probes answers node3 tracked count: 448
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
    fates: [ { count: 48, end: unknown, reached: node } ]
  - via: 192.168.10.201
    source: 192.168.10.12
    address: 192.168.10.201
    port: 80
    protocol: TCP
    count: 48
    from: node2
    through: node3
    kind: node
    fates: [ { count: 48, end: unknown, reached: node } ]
probes bypassed: [ node3 ]
probes roundTrips node2: null
probes roundTrips node3:
  node: node3
  host: 192.168.10.1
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
probes arrived: { 192.168.10.201: 4 }
