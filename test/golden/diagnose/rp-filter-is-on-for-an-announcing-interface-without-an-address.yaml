# Recorded in the lab.

base: healthy-lab
about: service default/vlan
cluster snapshot pools vlan:
  apiVersion: metallb.io/v1beta1
  kind: IPAddressPool
  metadata: { annotations: {}, name: vlan, namespace: metallb-system, generation: 1 }
  spec: { addresses: [ 192.0.2.16/30 ], autoAssign: false, avoidBuggyIPs: false }
  status: { assignedIPv4: 1, assignedIPv6: 0, availableIPv4: 3, availableIPv6: 0 }
cluster snapshot l2Advertisements vlan:
  apiVersion: metallb.io/v1beta1
  kind: L2Advertisement
  metadata: { annotations: {}, name: vlan, namespace: metallb-system, generation: 1 }
  spec: { interfaces: [ eth1 ], ipAddressPools: [ vlan ] }
cluster services vlan:
  apiVersion: v1
  kind: Service
  metadata:
    annotations:
      metallb.io/address-pool: vlan
      metallb.io/ip-allocated-from-pool: vlan
      controller.metallb.io/last-ips: default/vlan=192.0.2.16
    name: vlan
    namespace: default
  spec:
    ports: [ { protocol: TCP, targetPort: 8080, port: 80, nodePort: 30007 } ]
    selector: { app: web }
    type: LoadBalancer
    sessionAffinity: None
    internalTrafficPolicy: Cluster
    externalTrafficPolicy: Cluster
    allocateLoadBalancerNodePorts: true
    ipFamilyPolicy: SingleStack
    ipFamilies: [ IPv4 ]
    clusterIPs: [ 10.96.0.15 ]
    clusterIP: 10.96.0.15
  status:
    loadBalancer: { ingress: [ { ip: 192.0.2.16, ipMode: VIP } ] }
    conditions:
      - type: metallb.io/AddressAllocated
        status: "True"
        reason: Allocated
        message: holds 192.0.2.16 from pool vlan
cluster endpointSlices vlan-ipv4:
  apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  metadata:
    name: vlan-ipv4
    namespace: default
    generation: 1
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: vlan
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
cluster l2Statuses l2-vlan-node1:
  apiVersion: metallb.io/v1beta1
  kind: ServiceL2Status
  metadata:
    name: l2-vlan-node1
    namespace: metallb-system
    labels:
      metallb.io/node: node1
      metallb.io/service-name: vlan
      metallb.io/service-namespace: default
    generation: 1
  spec: {}
  status:
    node: node1
    serviceName: vlan
    serviceNamespace: default
    interfaces: [ { name: eth1 } ]
answers views node1 speaker interfaces node1: [ eth1 ]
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
answers views node1 configuration since: 2026-12-30T14:28:25Z
answers views node1 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  IPAddressPool metallb-system/vlan: "1"
  L2Advertisement metallb-system/lan: "1"
  L2Advertisement metallb-system/vlan: "1"
  BGPPeer metallb-system/tor: "1"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "1"
answers views node1 verdict layer2 announces: true
answers views node1 verdict layer2 reasons: [ { code: owner, message: the only candidate for 192.0.2.16 } ]
answers views node1 verdict layer2 interfaces: [ eth1 ]
answers views node1 verdict bgp reasons: [ { code: notOwner, message: no BGPAdvertisement for pool vlan selects node node1 } ]
answers views node1 verdict announced layer2: [ 192.0.2.16 ]
answers views node2 speaker interfaces node1: [ eth1 ]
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
answers views node2 configuration since: 2026-12-30T14:28:25Z
answers views node2 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  IPAddressPool metallb-system/vlan: "1"
  L2Advertisement metallb-system/lan: "1"
  L2Advertisement metallb-system/vlan: "1"
  BGPPeer metallb-system/tor: "1"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "1"
answers views node2 verdict layer2 announces: false
answers views node2 verdict layer2 reasons:
  - { code: notOwner, message: node node2 does not answer for the service }
  - code: noUsableInterface
    message: none of the selected interfaces (eth1) can be used on node node2
    object: { kind: L2Advertisement, name: vlan }
    field: spec.interfaces
answers views node2 verdict layer2 interfaces: []
answers views node2 verdict bgp reasons: [ { code: notOwner, message: no BGPAdvertisement for pool vlan selects node node2 } ]
answers views node2 verdict announced layer2: []
answers views node3 speaker interfaces node1: [ eth1 ]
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
answers views node3 configuration since: 2026-12-30T14:28:25Z
answers views node3 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  IPAddressPool metallb-system/vlan: "1"
  L2Advertisement metallb-system/lan: "1"
  L2Advertisement metallb-system/vlan: "1"
  BGPPeer metallb-system/tor: "1"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "1"
answers views node3 verdict layer2 reasons:
  - { code: notOwner, message: node node3 does not answer for the service }
  - code: noUsableInterface
    message: none of the selected interfaces (eth1) can be used on node node3
    object: { kind: L2Advertisement, name: vlan }
    field: spec.interfaces
answers views node3 verdict bgp reasons: [ { code: notOwner, message: no BGPAdvertisement for pool vlan selects node node3 } ]
probes answers node1 neighbors: [ { ip: 192.0.2.16, interface: eth1, onLink: false, answers: [] } ]
probes answers node1 requests 192.0.2.16: 2
probes answers node1 interfaces eth1:
  name: eth1
  mac: ba:c3:f9:a1:1f:e5
  carrier: true
  mtu: 1500
  rpFilter: 1
  lacksIpv4: true
  isForwarding: true
  dropsBroadcasts: false
  isDeaf: false
probes answers node1 clients:
  - { client: 198.51.100.7, interface: eth0, isAccepted: true, back: eth0 }
  - { client: 198.51.100.7, interface: eth1, isAccepted: false, back: eth0 }
probes answers node1 connections:
  - { address: 10.96.0.15, port: 80, to: clusterIP, isOpen: true }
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
probes answers node1 reach:
  - to: client
    address: 198.51.100.7
    interface: eth0
    gateway: 192.168.10.1
    answersPing: true
    gatewayAnswersPing: true
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node1 tracked count: 269
probes answers node2 neighbors:
  - ip: 192.0.2.16
    interface: eth0
    onLink: false
    subnet: 192.168.10.0/24
    answers: []
probes answers node2 requests 192.168.10.200: null
probes answers node2 clients: [ { client: 198.51.100.7, interface: eth0, isAccepted: true, back: eth0 } ]
probes answers node2 connections: []
probes answers node2 reach:
  - to: client
    address: 198.51.100.7
    interface: eth0
    gateway: 192.168.10.1
    answersPing: true
    gatewayAnswersPing: true
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node2 tracked count: 287
probes answers node3 neighbors:
  - ip: 192.0.2.16
    interface: eth0
    onLink: false
    subnet: 192.168.10.0/24
    answers: []
probes answers node3 clients: [ { client: 198.51.100.7, interface: eth0, isAccepted: true, back: eth0 } ]
probes answers node3 reach:
  - to: client
    address: 198.51.100.7
    interface: eth0
    gateway: 192.168.10.1
    answersPing: true
    gatewayAnswersPing: true
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node3 tracked count: 248
probes attempts: []
probes traced:
  - source: 198.51.100.7
    address: 192.0.2.16
    port: 80
    protocol: TCP
    count: 8
    from: node1
    through: node1
    kind: client
    fates:
      - count: 3
        end: passed
        node: node1
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
      - count: 3
        end: passed
        node: node1
        interface: eth0
        to: { address: 10.244.1.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
      - count: 2
        end: passed
        node: node1
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
  - source: 192.168.10.12
    address: 192.0.2.16
    port: 80
    protocol: TCP
    count: 8
    from: node1
    through: node1
    kind: comparison
    fates:
      - count: 3
        end: passed
        node: node1
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.12, mac: 02:00:00:00:00:12 }
      - count: 4
        end: passed
        node: node1
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.12, mac: 02:00:00:00:00:12 }
      - count: 1
        end: passed
        node: node1
        interface: eth0
        to: { address: 10.244.1.2, port: 8080 }
        nextHop: { address: 192.168.10.12, mac: 02:00:00:00:00:12 }
probes roundTrips node2: null
probes roundTrips node1: { node: node1, host: 198.51.100.7, address: 192.0.2.16, answersNode: true }
client: 198.51.100.7
