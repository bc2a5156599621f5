# Recorded in the lab.

base: healthy-lab
about: service default/dmz
cluster snapshot pools dmz:
  apiVersion: metallb.io/v1beta1
  kind: IPAddressPool
  metadata: { annotations: {}, name: dmz, namespace: metallb-system, generation: 1 }
  spec: { addresses: [ 198.51.100.200/32 ], autoAssign: false, avoidBuggyIPs: false }
  status: { assignedIPv4: 1, assignedIPv6: 0, availableIPv4: 0, availableIPv6: 0 }
cluster snapshot l2Advertisements dmz:
  apiVersion: metallb.io/v1beta1
  kind: L2Advertisement
  metadata: { annotations: {}, name: dmz, namespace: metallb-system, generation: 1 }
  spec: { interfaces: [ eth1 ], ipAddressPools: [ dmz ] }
cluster services dmz:
  apiVersion: v1
  kind: Service
  metadata:
    annotations:
      metallb.io/address-pool: dmz
      metallb.io/ip-allocated-from-pool: dmz
      controller.metallb.io/last-ips: default/dmz=198.51.100.200
    name: dmz
    namespace: default
  spec:
    ports: [ { protocol: TCP, targetPort: 8080, port: 80, nodePort: 30018 } ]
    selector: { app: web }
    type: LoadBalancer
    sessionAffinity: None
    internalTrafficPolicy: Cluster
    externalTrafficPolicy: Cluster
    allocateLoadBalancerNodePorts: true
    ipFamilyPolicy: SingleStack
    ipFamilies: [ IPv4 ]
    clusterIPs: [ 10.96.0.26 ]
    clusterIP: 10.96.0.26
  status:
    loadBalancer: { ingress: [ { ip: 198.51.100.200, ipMode: VIP } ] }
    conditions:
      - type: metallb.io/AddressAllocated
        status: "True"
        reason: Allocated
        message: holds 198.51.100.200 from pool dmz
cluster endpointSlices dmz-ipv4:
  apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  metadata:
    name: dmz-ipv4
    namespace: default
    generation: 1
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: dmz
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
cluster l2Statuses l2-dmz-node2:
  apiVersion: metallb.io/v1beta1
  kind: ServiceL2Status
  metadata:
    name: l2-dmz-node2
    namespace: metallb-system
    labels:
      metallb.io/node: node2
      metallb.io/service-name: dmz
      metallb.io/service-namespace: default
    generation: 1
  spec: {}
  status:
    node: node2
    serviceName: dmz
    serviceNamespace: default
    interfaces: [ { name: eth1 } ]
answers views node1 speaker interfaces node1: [ eth1 ]
answers views node1 speaker interfaces node2: [ eth1 ]
answers views node1 speaker interfaces node3: [ eth1 ]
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
answers views node1 configuration since: 2026-12-29T10:09:49Z
answers views node1 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  IPAddressPool metallb-system/dmz: "1"
  L2Advertisement metallb-system/lan: "1"
  L2Advertisement metallb-system/dmz: "1"
  BGPPeer metallb-system/tor: "1"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "1"
answers views node1 verdict layer2 reasons:
  - { code: notOwner, message: node node1 does not answer for the service }
  - { code: electionLost, message: node node2 comes first of 3 for 198.51.100.200 }
answers views node1 verdict bgp reasons: [ { code: notOwner, message: no BGPAdvertisement for pool dmz selects node node1 } ]
answers views node2 speaker interfaces node2: [ eth1 ]
answers views node2 speaker interfaces node1: [ eth1 ]
answers views node2 speaker interfaces node3: [ eth1 ]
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
answers views node2 configuration since: 2026-12-29T10:09:49Z
answers views node2 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  IPAddressPool metallb-system/dmz: "1"
  L2Advertisement metallb-system/lan: "1"
  L2Advertisement metallb-system/dmz: "1"
  BGPPeer metallb-system/tor: "1"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "1"
answers views node2 verdict layer2 reasons: [ { code: owner, message: first of 3 candidates for 198.51.100.200 } ]
answers views node2 verdict layer2 interfaces: [ eth1 ]
answers views node2 verdict bgp reasons: [ { code: notOwner, message: no BGPAdvertisement for pool dmz selects node node2 } ]
answers views node2 verdict announced layer2: [ 198.51.100.200 ]
answers views node3 speaker interfaces node3: [ eth1 ]
answers views node3 speaker interfaces node2: [ eth1 ]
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
answers views node3 configuration since: 2026-12-29T10:09:49Z
answers views node3 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  IPAddressPool metallb-system/dmz: "1"
  L2Advertisement metallb-system/lan: "1"
  L2Advertisement metallb-system/dmz: "1"
  BGPPeer metallb-system/tor: "1"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "1"
answers views node3 verdict layer2 reasons:
  - { code: notOwner, message: node node3 does not answer for the service }
  - { code: electionLost, message: node node2 comes first of 3 for 198.51.100.200 }
answers views node3 verdict bgp reasons: [ { code: notOwner, message: no BGPAdvertisement for pool dmz selects node node3 } ]
probes answers node1 neighbors:
  - ip: 198.51.100.200
    interface: eth1
    onLink: false
    answers: [ { mac: e6:be:fe:c3:98:38, node: node2 } ]
probes answers node1 tracked count: 62
probes answers node2 neighbors: [ { ip: 198.51.100.200, interface: eth1, onLink: false, answers: [] } ]
probes answers node2 requests 192.168.10.200: null
probes answers node2 requests 198.51.100.200: 9
probes answers node2 connections:
  - { address: 198.51.100.200, port: 80, to: address, isOpen: true }
  - { address: 10.96.0.26, port: 80, to: clusterIP, isOpen: true }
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
probes answers node2 tracked count: 84
probes answers node3 neighbors:
  - ip: 198.51.100.200
    interface: eth1
    onLink: false
    answers: [ { mac: e6:be:fe:c3:98:38, node: node2 } ]
probes answers node3 tracked count: 65
probes attempts: []
probes traced:
  - source: 192.168.10.1
    address: 198.51.100.200
    port: 80
    protocol: TCP
    count: 8
    from: node2
    through: node2
    kind: gateway
    fates:
      - count: 2
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node2, isForwarded: true }
      - count: 3
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.1.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node2, isForwarded: true }
      - count: 3
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node2, isForwarded: true }
  - source: 192.168.10.11
    address: 198.51.100.200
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
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node2, isForwarded: true }
      - count: 2
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.1.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node2, isForwarded: true }
      - count: 4
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node2, isForwarded: true }
probes roundTrips node2: null
