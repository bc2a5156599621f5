# Recorded in the lab.

base: healthy-lab
about: service default/moved
cluster pods speaker-node3 status conditions: [ { type: Ready, status: "False" } ]
cluster pods speaker-node3 status containerStatuses speaker ready: false
cluster snapshot pools lan status assignedIPv4: 3
cluster snapshot pools lan status availableIPv4: 28
cluster snapshot nodes node3 status conditions:
  - type: Ready
    status: Unknown
    reason: NodeStatusUnknown
    message: Kubelet stopped posting node status.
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
cluster services moved:
  apiVersion: v1
  kind: Service
  metadata:
    annotations:
      metallb.io/ip-allocated-from-pool: lan
      controller.metallb.io/last-ips: default/moved=192.168.10.202
    name: moved
    namespace: default
  spec:
    ports: [ { protocol: TCP, targetPort: 8080, port: 80, nodePort: 30007 } ]
    selector: { app: moved }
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
    loadBalancer: { ingress: [ { ip: 192.168.10.202, ipMode: VIP } ] }
    conditions:
      - type: metallb.io/AddressAllocated
        status: "True"
        reason: Allocated
        message: holds 192.168.10.202 from pool lan
      - type: metallb.io/AllocatedFromPool
        status: "True"
        reason: Annotated
        message: lan
      - type: metallb.io/LastAddresses
        status: "True"
        reason: Annotated
        message: default/moved=192.168.10.202
cluster endpointSlices near-ipv4 metadata generation: 4
cluster endpointSlices near-ipv4 endpoints:
  - addresses: [ 10.244.1.2 ]
    conditions: { ready: true, serving: true, terminating: false }
    nodeName: node1
    targetRef: { kind: Pod, namespace: default, name: web-1 }
  - addresses: [ 10.244.2.2 ]
    conditions: { ready: true, serving: true, terminating: false }
    nodeName: node2
    targetRef: { kind: Pod, namespace: default, name: web-2 }
  - addresses: [ 10.244.3.2 ]
    conditions: { ready: false, serving: false, terminating: false }
    nodeName: node3
    targetRef: { kind: Pod, namespace: default, name: web-3 }
cluster endpointSlices routed-ipv4 metadata generation: 4
cluster endpointSlices routed-ipv4 endpoints:
  - addresses: [ 10.244.1.2 ]
    conditions: { ready: true, serving: true, terminating: false }
    nodeName: node1
    targetRef: { kind: Pod, namespace: default, name: web-1 }
  - addresses: [ 10.244.2.2 ]
    conditions: { ready: true, serving: true, terminating: false }
    nodeName: node2
    targetRef: { kind: Pod, namespace: default, name: web-2 }
  - addresses: [ 10.244.3.2 ]
    conditions: { ready: false, serving: false, terminating: false }
    nodeName: node3
    targetRef: { kind: Pod, namespace: default, name: web-3 }
cluster endpointSlices routed-near-ipv4 metadata generation: 4
cluster endpointSlices routed-near-ipv4 endpoints:
  - addresses: [ 10.244.1.2 ]
    conditions: { ready: true, serving: true, terminating: false }
    nodeName: node1
    targetRef: { kind: Pod, namespace: default, name: web-1 }
  - addresses: [ 10.244.2.2 ]
    conditions: { ready: true, serving: true, terminating: false }
    nodeName: node2
    targetRef: { kind: Pod, namespace: default, name: web-2 }
  - addresses: [ 10.244.3.2 ]
    conditions: { ready: false, serving: false, terminating: false }
    nodeName: node3
    targetRef: { kind: Pod, namespace: default, name: web-3 }
cluster endpointSlices six-ipv6 metadata generation: 4
cluster endpointSlices six-ipv6 endpoints:
  - addresses: [ fd00:10:244:1::2 ]
    conditions: { ready: true, serving: true, terminating: false }
    nodeName: node1
    targetRef: { kind: Pod, namespace: default, name: web-1 }
  - addresses: [ fd00:10:244:2::2 ]
    conditions: { ready: true, serving: true, terminating: false }
    nodeName: node2
    targetRef: { kind: Pod, namespace: default, name: web-2 }
  - addresses: [ fd00:10:244:3::2 ]
    conditions: { ready: false, serving: false, terminating: false }
    nodeName: node3
    targetRef: { kind: Pod, namespace: default, name: web-3 }
cluster endpointSlices web-ipv4 metadata generation: 4
cluster endpointSlices web-ipv4 endpoints:
  - addresses: [ 10.244.1.2 ]
    conditions: { ready: true, serving: true, terminating: false }
    nodeName: node1
    targetRef: { kind: Pod, namespace: default, name: web-1 }
  - addresses: [ 10.244.2.2 ]
    conditions: { ready: true, serving: true, terminating: false }
    nodeName: node2
    targetRef: { kind: Pod, namespace: default, name: web-2 }
  - addresses: [ 10.244.3.2 ]
    conditions: { ready: false, serving: false, terminating: false }
    nodeName: node3
    targetRef: { kind: Pod, namespace: default, name: web-3 }
cluster endpointSlices moved-ipv4:
  apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  metadata:
    name: moved-ipv4
    namespace: default
    generation: 3
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: moved
  addressType: IPv4
  endpoints:
    - addresses: [ 10.244.1.4 ]
      conditions: { ready: true, serving: true, terminating: false }
      nodeName: node1
      targetRef: { kind: Pod, namespace: default, name: new }
  ports: [ { name: "", port: 8080, protocol: TCP } ]
cluster l2Statuses l2-near-node3: null
cluster l2Statuses l2-moved-node3:
  apiVersion: metallb.io/v1beta1
  kind: ServiceL2Status
  metadata:
    name: l2-moved-node3
    namespace: metallb-system
    labels:
      metallb.io/node: node3
      metallb.io/service-name: moved
      metallb.io/service-namespace: default
    generation: 1
  spec: {}
  status: { node: node3, serviceName: moved, serviceNamespace: default }
cluster l2Statuses l2-near-node2:
  apiVersion: metallb.io/v1beta1
  kind: ServiceL2Status
  metadata:
    name: l2-near-node2
    namespace: metallb-system
    labels:
      metallb.io/node: node2
      metallb.io/service-name: near
      metallb.io/service-namespace: default
    generation: 1
  spec: {}
  status: { node: node2, serviceName: near, serviceNamespace: default }
cluster backends web-1: null
cluster backends web-2: null
cluster backends web-3: null
cluster backends new:
  apiVersion: v1
  kind: Pod
  metadata: { annotations: {}, labels: { app: moved }, name: new, namespace: default }
  spec:
    containers: [ { image: lab/web, name: web, ports: [ { containerPort: 8080 } ] } ]
    nodeName: node1
  status:
    phase: Running
    hostIP: 192.168.10.11
    podIP: 10.244.1.4
    podIPs: [ { ip: 10.244.1.4 }, { ip: fd00:10:244:1::4 } ]
    conditions:
      - { type: PodScheduled, status: "True" }
      - { type: Initialized, status: "True" }
      - { type: ContainersReady, status: "True" }
      - { type: Ready, status: "True" }
    containerStatuses: [ { name: web, ready: true, restartCount: 0 } ]
cluster partlyRead: []
clues backends web-1: null
clues backends web-2: null
clues backends web-3: null
clues backends new: { ports: [ { containerPort: 8080 } ], policies: [] }
clues warnings: []
clues logs: {}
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
answers views node1 speaker reports node3 subnets: [ 10.244.3.0/24, 192.168.10.0/24, fd00:10:244:3::/64, fd00:192:168:10::/64 ]
answers views node1 speaker reports node3 portless: true
answers views node1 speaker reports node3 outdated: false
answers views node1 speaker reports node3 addresses: []
answers views node1 speaker state: Active
answers views node1 configuration since: 2027-01-02T03:43:46Z
answers views node1 verdict layer2 reasons:
  - { code: notOwner, message: node node1 does not answer for the service }
  - { code: electionLost, message: node node3 comes first of 3 for 192.168.10.202 }
answers views node1 verdict role: Standby
answers views node1 learned:
  dataPlane:
    kind: unknown
    message: it is not known what translates the Services (kube-proxy does not answer)
  blockedChecks: []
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
answers views node2 speaker reports node3 subnets: [ 10.244.3.0/24, 192.168.10.0/24, fd00:10:244:3::/64, fd00:192:168:10::/64 ]
answers views node2 speaker reports node3 portless: true
answers views node2 speaker reports node3 outdated: false
answers views node2 speaker reports node3 addresses: []
answers views node2 speaker state: Active
answers views node2 configuration since: 2027-01-02T03:43:46Z
answers views node2 verdict layer2 announces: false
answers views node2 verdict layer2 reasons:
  - { code: notOwner, message: node node2 does not answer for the service }
  - { code: electionLost, message: node node3 comes first of 3 for 192.168.10.202 }
answers views node2 verdict layer2 interfaces: []
answers views node2 verdict announced layer2: []
answers views node2 verdict role: Standby
answers views node2 learned:
  dataPlane:
    kind: unknown
    message: it is not known what translates the Services (kube-proxy does not answer)
  blockedChecks: []
answers views node3: null
answers silent node3: { node: node3, error: no answer within 10000 ms, isUnreachable: true }
probes answers node1 neighbors:
  - ip: 192.168.10.202
    interface: eth0
    onLink: true
    answers: [ { mac: 02:00:00:00:00:13, node: node3 } ]
probes answers node1 connections:
  - { address: 192.168.10.202, port: 80, to: address, isOpen: true }
  - { address: 10.96.0.15, port: 80, to: clusterIP, isOpen: true }
  - address: 10.244.1.4
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: cni0
probes answers node1 tracked count: 294
probes answers node2 neighbors:
  - ip: 192.168.10.202
    interface: eth0
    onLink: true
    answers: [ { mac: 02:00:00:00:00:13, node: node3 } ]
probes answers node2 requests 192.168.10.200: null
probes answers node2 connections:
  - { address: 192.168.10.202, port: 80, to: address, isOpen: true }
  - { address: 10.96.0.15, port: 80, to: clusterIP, isOpen: true }
  - address: 10.244.1.4
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: eth0
    gateway: 192.168.10.11
probes answers node2 tracked count: 139
probes answers node3: null
probes attempts:
  - via: 192.168.10.202
    address: 192.168.10.202
    port: 80
    answer: none
    from: node1
    through: node3
  - via: 192.168.10.202
    address: 192.168.10.202
    port: 80
    answer: none
    from: node2
    through: node3
probes traced:
  - via: 192.168.10.202
    source: 192.168.10.11
    address: 192.168.10.202
    port: 80
    protocol: TCP
    count: 48
    from: node1
    through: node3
    kind: node
    fates: [ { count: 48, end: unknown, reached: link } ]
  - via: 192.168.10.202
    source: 192.168.10.12
    address: 192.168.10.202
    port: 80
    protocol: TCP
    count: 48
    from: node2
    through: node3
    kind: node
    fates: [ { count: 48, end: unknown, reached: link } ]
probes roundTrips node2: null
probes requests:
  node1: [ { ip: 192.168.10.202, mac: 02:00:00:00:00:12, arrivedOn: eth0, isAnswered: false } ]
  node2: [ { ip: 192.168.10.202, mac: 02:00:00:00:00:11, arrivedOn: eth0, isAnswered: false } ]
probes arrived: {}
