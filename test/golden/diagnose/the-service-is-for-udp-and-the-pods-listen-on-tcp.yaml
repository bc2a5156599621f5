# Recorded in the lab.

base: healthy-lab
about: service default/wrong-protocol
cluster snapshot pools lan status assignedIPv4: 3
cluster snapshot pools lan status availableIPv4: 28
cluster services wrong-protocol:
  apiVersion: v1
  kind: Service
  metadata:
    annotations:
      metallb.io/ip-allocated-from-pool: lan
      controller.metallb.io/last-ips: default/wrong-protocol=192.168.10.202
    name: wrong-protocol
    namespace: default
  spec:
    ports: [ { protocol: UDP, targetPort: 8080, port: 80, nodePort: 30011 } ]
    selector: { app: web }
    type: LoadBalancer
    sessionAffinity: None
    internalTrafficPolicy: Cluster
    externalTrafficPolicy: Cluster
    allocateLoadBalancerNodePorts: true
    ipFamilyPolicy: SingleStack
    ipFamilies: [ IPv4 ]
    clusterIPs: [ 10.96.0.19 ]
    clusterIP: 10.96.0.19
  status:
    loadBalancer: { ingress: [ { ip: 192.168.10.202, ipMode: VIP } ] }
    conditions:
      - type: metallb.io/AddressAllocated
        status: "True"
        reason: Allocated
        message: holds 192.168.10.202 from pool lan
cluster endpointSlices wrong-protocol-ipv4:
  apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  metadata:
    name: wrong-protocol-ipv4
    namespace: default
    generation: 1
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: wrong-protocol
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
  ports: [ { name: "", port: 8080, protocol: UDP } ]
cluster l2Statuses l2-wrong-protocol-node3:
  apiVersion: metallb.io/v1beta1
  kind: ServiceL2Status
  metadata:
    name: l2-wrong-protocol-node3
    namespace: metallb-system
    labels:
      metallb.io/node: node3
      metallb.io/service-name: wrong-protocol
      metallb.io/service-namespace: default
    generation: 1
  spec: {}
  status: { node: node3, serviceName: wrong-protocol, serviceNamespace: default }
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
  - { code: electionLost, message: node node3 comes first of 3 for 192.168.10.202 }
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
  - { code: electionLost, message: node node3 comes first of 3 for 192.168.10.202 }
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
answers views node3 verdict layer2 reasons: [ { code: owner, message: first of 3 candidates for 192.168.10.202 } ]
answers views node3 verdict layer2 interfaces: all
answers views node3 verdict announced layer2: [ 192.168.10.202 ]
probes answers node1 neighbors:
  - ip: 192.168.10.202
    interface: eth0
    onLink: true
    answers: [ { mac: 02:00:00:00:00:13, node: node3 } ]
probes answers node1 connections:
  - address: 10.244.1.2
    port: 8080
    to: endpoint
    protocol: UDP
    on: node1
    isOpen: false
    why: nobody listens on this UDP port
  - address: 10.244.2.2
    port: 8080
    to: endpoint
    protocol: UDP
    on: node2
    isOpen: false
    why: nobody listens on this UDP port
  - address: 10.244.3.2
    port: 8080
    to: endpoint
    protocol: UDP
    on: node3
    isOpen: false
    why: nobody listens on this UDP port
probes answers node1 tracked count: 231
probes answers node2 neighbors:
  - ip: 192.168.10.202
    interface: eth0
    onLink: true
    answers: [ { mac: 02:00:00:00:00:13, node: node3 } ]
probes answers node2 requests 192.168.10.200: null
probes answers node2 connections:
  - address: 10.244.1.2
    port: 8080
    to: endpoint
    protocol: UDP
    on: node1
    isOpen: false
    why: nobody listens on this UDP port
  - address: 10.244.2.2
    port: 8080
    to: endpoint
    protocol: UDP
    on: node2
    isOpen: false
    why: nobody listens on this UDP port
  - address: 10.244.3.2
    port: 8080
    to: endpoint
    protocol: UDP
    on: node3
    isOpen: false
    why: nobody listens on this UDP port
probes answers node2 tracked count: 254
probes answers node3 neighbors: [ { ip: 192.168.10.202, interface: eth0, onLink: true, answers: [] } ]
probes answers node3 requests 192.168.10.202: 38
probes answers node3 connections:
  - address: 10.244.1.2
    port: 8080
    to: endpoint
    protocol: UDP
    on: node1
    isOpen: false
    why: nobody listens on this UDP port
  - address: 10.244.2.2
    port: 8080
    to: endpoint
    protocol: UDP
    on: node2
    isOpen: false
    why: nobody listens on this UDP port
  - address: 10.244.3.2
    port: 8080
    to: endpoint
    protocol: UDP
    on: node3
    isOpen: false
    why: nobody listens on this UDP port
probes answers node3 tracked count: 237
probes attempts: []
probes traced:
  - via: 192.168.10.202
    source: 192.168.10.11
    address: 192.168.10.202
    port: 80
    protocol: UDP
    count: 48
    from: node1
    through: node3
    kind: node
    fates:
      - { count: 20, end: passed, node: node3, to: { address: 10.244.1.2, port: 8080 } }
      - { count: 16, end: passed, node: node3, to: { address: 10.244.2.2, port: 8080 } }
      - { count: 12, end: passed, node: node3, to: { address: 10.244.3.2, port: 8080 } }
  - via: 192.168.10.202
    source: 192.168.10.12
    address: 192.168.10.202
    port: 80
    protocol: UDP
    count: 48
    from: node2
    through: node3
    kind: node
    fates:
      - { count: 17, end: passed, node: node3, to: { address: 10.244.1.2, port: 8080 } }
      - { count: 18, end: passed, node: node3, to: { address: 10.244.3.2, port: 8080 } }
      - { count: 13, end: passed, node: node3, to: { address: 10.244.2.2, port: 8080 } }
probes roundTrips node2: null
probes roundTrips node3:
  node: node3
  host: 192.168.10.1
  address: 192.168.10.202
  arrivedOn: node3
  answersNode: true
probes requests:
  node1:
    - { ip: 192.168.10.202, mac: 02:00:00:00:00:12, arrivedOn: eth0, isAnswered: false }
    - { ip: 192.168.10.202, mac: 02:00:00:00:00:13, arrivedOn: eth0, isAnswered: false }
  node2:
    - { ip: 192.168.10.202, mac: 02:00:00:00:00:11, arrivedOn: eth0, isAnswered: false }
    - { ip: 192.168.10.202, mac: 02:00:00:00:00:13, arrivedOn: eth0, isAnswered: false }
  node3:
    - { ip: 192.168.10.202, mac: 02:00:00:00:00:12, arrivedOn: eth0, isAnswered: true }
    - { ip: 192.168.10.202, mac: 02:00:00:00:00:11, arrivedOn: eth0, isAnswered: true }
probes arrived: { 192.168.10.202: 4 }
