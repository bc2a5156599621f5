# Recorded in the lab.

base: healthy-lab
about: service default/broadcast
cluster snapshot pools broadcast:
  apiVersion: metallb.io/v1beta1
  kind: IPAddressPool
  metadata: { annotations: {}, name: broadcast, namespace: metallb-system, generation: 1 }
  spec: { addresses: [ 192.168.10.255/32 ], autoAssign: false, avoidBuggyIPs: false }
  status: { assignedIPv4: 1, assignedIPv6: 0, availableIPv4: 0, availableIPv6: 0 }
cluster snapshot l2Advertisements broadcast:
  apiVersion: metallb.io/v1beta1
  kind: L2Advertisement
  metadata: { annotations: {}, name: broadcast, namespace: metallb-system, generation: 1 }
  spec: { ipAddressPools: [ broadcast ] }
cluster services broadcast:
  apiVersion: v1
  kind: Service
  metadata:
    annotations:
      metallb.io/address-pool: broadcast
      metallb.io/ip-allocated-from-pool: broadcast
      controller.metallb.io/last-ips: default/broadcast=192.168.10.255
    name: broadcast
    namespace: default
  spec:
    ports: [ { protocol: TCP, targetPort: 8080, port: 80, nodePort: 30008 } ]
    selector: { app: web }
    type: LoadBalancer
    sessionAffinity: None
    internalTrafficPolicy: Cluster
    externalTrafficPolicy: Cluster
    allocateLoadBalancerNodePorts: true
    ipFamilyPolicy: SingleStack
    ipFamilies: [ IPv4 ]
    clusterIPs: [ 10.96.0.16 ]
    clusterIP: 10.96.0.16
  status:
    loadBalancer: { ingress: [ { ip: 192.168.10.255, ipMode: VIP } ] }
    conditions:
      - type: metallb.io/AddressAllocated
        status: "True"
        reason: Allocated
        message: holds 192.168.10.255 from pool broadcast
cluster endpointSlices broadcast-ipv4:
  apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  metadata:
    name: broadcast-ipv4
    namespace: default
    generation: 1
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: broadcast
  addressType: IPv4
  endpoints:
    - addresses: [ 10.244.1.2 ]
      conditions: { ready: true, serving: true, terminating: false }
      nodeName: node1
      targetRef: { kind: Pod, namespace: default, name: web-1 }
    - addresses: [ 10.244.2.2 ]
      conditions: { ready: true, serving: true, terminating: false }
      nodeName: node2
      targetRef: { kind: Pod, namespace: default, name: web-2 }
    - addresses: [ 10.244.3.2 ]
      conditions: { ready: true, serving: true, terminating: false }
      nodeName: node3
      targetRef: { kind: Pod, namespace: default, name: web-3 }
  ports: [ { name: "", port: 8080, protocol: TCP } ]
cluster l2Statuses l2-broadcast-node3:
  apiVersion: metallb.io/v1beta1
  kind: ServiceL2Status
  metadata:
    name: l2-broadcast-node3
    namespace: metallb-system
    labels:
      metallb.io/node: node3
      metallb.io/service-name: broadcast
      metallb.io/service-namespace: default
    generation: 1
  spec: {}
  status: { node: node3, serviceName: broadcast, serviceNamespace: default }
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
answers views node1 configuration since: 2026-12-29T10:00:06Z
answers views node1 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  IPAddressPool metallb-system/broadcast: "1"
  L2Advertisement metallb-system/lan: "1"
  L2Advertisement metallb-system/broadcast: "1"
  BGPPeer metallb-system/tor: "1"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "1"
answers views node1 verdict layer2 reasons:
  - { code: notOwner, message: node node1 does not answer for the service }
  - { code: electionLost, message: node node3 comes first of 3 for 192.168.10.255 }
answers views node1 verdict bgp reasons:
  - { code: notOwner, message: no BGPAdvertisement for pool broadcast selects node node1 }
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
answers views node2 configuration since: 2026-12-29T10:00:06Z
answers views node2 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  IPAddressPool metallb-system/broadcast: "1"
  L2Advertisement metallb-system/lan: "1"
  L2Advertisement metallb-system/broadcast: "1"
  BGPPeer metallb-system/tor: "1"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "1"
answers views node2 verdict layer2 announces: false
answers views node2 verdict layer2 reasons:
  - { code: notOwner, message: node node2 does not answer for the service }
  - { code: electionLost, message: node node3 comes first of 3 for 192.168.10.255 }
answers views node2 verdict layer2 interfaces: []
answers views node2 verdict bgp reasons:
  - { code: notOwner, message: no BGPAdvertisement for pool broadcast selects node node2 }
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
answers views node3 configuration since: 2026-12-29T10:00:06Z
answers views node3 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  IPAddressPool metallb-system/broadcast: "1"
  L2Advertisement metallb-system/lan: "1"
  L2Advertisement metallb-system/broadcast: "1"
  BGPPeer metallb-system/tor: "1"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "1"
answers views node3 verdict layer2 announces: true
answers views node3 verdict layer2 reasons: [ { code: owner, message: first of 3 candidates for 192.168.10.255 } ]
answers views node3 verdict layer2 interfaces: all
answers views node3 verdict bgp reasons:
  - { code: notOwner, message: no BGPAdvertisement for pool broadcast selects node node3 }
answers views node3 verdict announced layer2: [ 192.168.10.255 ]
probes answers node1 neighbors:
  - ip: 192.168.10.255
    interface: eth0
    onLink: true
    reserved: broadcast
    answers: [ { mac: 02:00:00:00:00:13, node: node3 } ]
probes answers node1 connections:
  - address: 192.168.10.255
    port: 80
    to: address
    isOpen: false
    why: no route
    hasNoRoute: true
  - { address: 10.96.0.16, port: 80, to: clusterIP, isOpen: true }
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
probes answers node1 tracked count: 383
probes answers node2 neighbors:
  - ip: 192.168.10.255
    interface: eth0
    onLink: true
    reserved: broadcast
    answers: [ { mac: 02:00:00:00:00:13, node: node3 } ]
probes answers node2 requests 192.168.10.200: null
probes answers node2 connections:
  - address: 192.168.10.255
    port: 80
    to: address
    isOpen: false
    why: no route
    hasNoRoute: true
  - { address: 10.96.0.16, port: 80, to: clusterIP, isOpen: true }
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
probes answers node2 tracked count: 523
probes answers node3 neighbors:
  - ip: 192.168.10.255
    interface: eth0
    onLink: true
    reserved: broadcast
    answers: []
probes answers node3 requests 192.168.10.255: 10
probes answers node3 connections:
  - address: 192.168.10.255
    port: 80
    to: address
    isOpen: false
    why: no route
    hasNoRoute: true
  - { address: 10.96.0.16, port: 80, to: clusterIP, isOpen: true }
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
probes answers node3 tracked count: 452
probes attempts:
  - via: 192.168.10.255
    address: 192.168.10.255
    port: 80
    answer: accepted
    from: node1
    through: node3
  - via: 192.168.10.255
    address: 192.168.10.255
    port: 80
    answer: accepted
    from: node2
    through: node3
probes traced:
  - via: 192.168.10.255
    source: 192.168.10.11
    address: 192.168.10.255
    port: 80
    protocol: TCP
    count: 48
    from: node1
    through: node3
    kind: node
    fates:
      - { count: 19, end: passed, node: node3, to: { address: 10.244.2.2, port: 8080 } }
      - { count: 15, end: passed, node: node3, to: { address: 10.244.1.2, port: 8080 } }
      - { count: 14, end: passed, node: node3, to: { address: 10.244.3.2, port: 8080 } }
  - via: 192.168.10.255
    source: 192.168.10.12
    address: 192.168.10.255
    port: 80
    protocol: TCP
    count: 48
    from: node2
    through: node3
    kind: node
    fates:
      - { count: 18, end: passed, node: node3, to: { address: 10.244.3.2, port: 8080 } }
      - { count: 16, end: passed, node: node3, to: { address: 10.244.2.2, port: 8080 } }
      - { count: 14, end: passed, node: node3, to: { address: 10.244.1.2, port: 8080 } }
  - source: 192.168.10.1
    address: 192.168.10.255
    port: 80
    protocol: TCP
    count: 8
    from: node3
    through: node3
    kind: gateway
    fates:
      - count: 3
        end: passed
        node: node3
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node1, isForwarded: false }
      - count: 4
        end: passed
        node: node3
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node1, isForwarded: false }
      - count: 1
        end: passed
        node: node3
        interface: eth0
        to: { address: 10.244.1.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node2, isForwarded: false }
  - source: 192.168.10.11
    address: 192.168.10.255
    port: 80
    protocol: TCP
    count: 8
    from: node3
    through: node3
    kind: comparison
    fates:
      - count: 6
        end: passed
        node: node3
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node2, isForwarded: false }
      - count: 2
        end: passed
        node: node3
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node3, isForwarded: false }
probes roundTrips node2: null
probes roundTrips node3:
  node: node3
  host: 192.168.10.1
  address: 192.168.10.255
  arrivedOn: node3
  answersNode: true
probes requests:
  node1:
    - { ip: 192.168.10.255, mac: 02:00:00:00:00:13, arrivedOn: eth0, isAnswered: false }
    - { ip: 192.168.10.255, mac: 02:00:00:00:00:12, arrivedOn: eth0, isAnswered: false }
  node2:
    - { ip: 192.168.10.255, mac: 02:00:00:00:00:13, arrivedOn: eth0, isAnswered: false }
    - { ip: 192.168.10.255, mac: 02:00:00:00:00:11, arrivedOn: eth0, isAnswered: false }
  node3:
    - { ip: 192.168.10.255, mac: 02:00:00:00:00:11, arrivedOn: eth0, isAnswered: true }
    - { ip: 192.168.10.255, mac: 02:00:00:00:00:12, arrivedOn: eth0, isAnswered: true }
probes arrived: { 192.168.10.255: 4 }
