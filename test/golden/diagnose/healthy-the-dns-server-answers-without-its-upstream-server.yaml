# Recorded in the lab.

base: healthy-lab
about: service default/dns-alone
cluster snapshot pools lan status assignedIPv4: 3
cluster snapshot pools lan status availableIPv4: 28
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
cluster services dns-alone:
  apiVersion: v1
  kind: Service
  metadata:
    annotations:
      metallb.io/ip-allocated-from-pool: lan
      controller.metallb.io/last-ips: default/dns-alone=192.168.10.202
    name: dns-alone
    namespace: default
  spec:
    ports:
      - { protocol: TCP, targetPort: 53, name: tcp, port: 53, nodePort: 30009 }
      - { protocol: UDP, targetPort: 53, name: udp, port: 53, nodePort: 30010 }
    selector: { app: dns-alone }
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
        message: default/dns-alone=192.168.10.202
cluster endpointSlices dns-alone-ipv4:
  apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  metadata:
    name: dns-alone-ipv4
    namespace: default
    generation: 1
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: dns-alone
  addressType: IPv4
  endpoints:
    - addresses: [ 10.244.1.3 ]
      conditions: { ready: true, serving: true, terminating: false }
      nodeName: node1
      targetRef: { kind: Pod, namespace: default, name: dns-alone }
  ports: [ { name: tcp, port: 53, protocol: TCP }, { name: udp, port: 53, protocol: UDP } ]
cluster l2Statuses l2-dns-alone-node3:
  apiVersion: metallb.io/v1beta1
  kind: ServiceL2Status
  metadata:
    name: l2-dns-alone-node3
    namespace: metallb-system
    labels:
      metallb.io/node: node3
      metallb.io/service-name: dns-alone
      metallb.io/service-namespace: default
    generation: 1
  spec: {}
  status: { node: node3, serviceName: dns-alone, serviceNamespace: default }
cluster backends web-1: null
cluster backends web-2: null
cluster backends web-3: null
cluster backends dns-alone:
  apiVersion: v1
  kind: Pod
  metadata: { annotations: {}, labels: { app: dns-alone }, name: dns-alone, namespace: default }
  spec:
    containers: [ { image: lab/web, name: web, ports: [ { containerPort: 8080 } ] } ]
    nodeName: node1
  status:
    phase: Running
    hostIP: 192.168.10.11
    podIP: 10.244.1.3
    podIPs: [ { ip: 10.244.1.3 }, { ip: fd00:10:244:1::3 } ]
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
clues backends dns-alone: { ports: [ { containerPort: 8080 } ], policies: [] }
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
answers views node1 configuration since: 2027-01-02T03:59:32Z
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
answers views node2 speaker reports node3 portless: true
answers views node2 speaker reports node3 outdated: false
answers views node2 speaker reports node3 addresses: []
answers views node2 speaker state: Active
answers views node2 configuration since: 2027-01-02T03:59:32Z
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
answers views node3 speaker reports node3 forwarding: unknown
answers views node3 speaker reports node3 portless: true
answers views node3 speaker reports node3 outdated: false
answers views node3 speaker reports node3 addresses: []
answers views node3 speaker reports node2 forwarding: unknown
answers views node3 speaker reports node2 subnets:
  - 10.244.2.0/24
  - 10.254.0.0/24
  - 192.168.10.0/24
  - fd00:10:244:2::/64
  - fd00:192:168:10::/64
answers views node3 speaker reports node2 portless: true
answers views node3 speaker reports node2 outdated: false
answers views node3 speaker reports node2 addresses: []
answers views node3 speaker reports node1 forwarding: unknown
answers views node3 speaker reports node1 portless: true
answers views node3 speaker reports node1 outdated: false
answers views node3 speaker reports node1 addresses: []
answers views node3 speaker state: Active
answers views node3 configuration since: 2027-01-02T03:59:32Z
answers views node3 verdict layer2 announces: true
answers views node3 verdict layer2 reasons: [ { code: owner, message: first of 3 candidates for 192.168.10.202 } ]
answers views node3 verdict layer2 interfaces: all
answers views node3 verdict announced layer2: [ 192.168.10.202 ]
answers views node3 verdict role: Owner
answers views node3 verdict clients: { at: here, message: clients are here }
answers views node3 learned:
  dataPlane:
    kind: unknown
    message: it is not known what translates the Services (kube-proxy does not answer)
  blockedChecks: []
probes answers node1 neighbors:
  - ip: 192.168.10.202
    interface: eth0
    onLink: true
    answers: [ { mac: 02:00:00:00:00:13, node: node3 } ]
probes answers node1 tracked count: 250
probes answers node2 neighbors:
  - ip: 192.168.10.202
    interface: eth0
    onLink: true
    answers: [ { mac: 02:00:00:00:00:13, node: node3 } ]
probes answers node2 requests 192.168.10.200: null
probes answers node2 connections: []
probes answers node2 tracked count: 145
probes answers node3 neighbors: [ { ip: 192.168.10.202, interface: eth0, onLink: true, answers: [] } ]
probes answers node3 requests 192.168.10.202: 19
probes answers node3 connections:
  - { address: 192.168.10.202, port: 53, to: address, isOpen: true }
  - { address: 10.96.0.16, port: 53, to: clusterIP, isOpen: true }
  - address: 10.244.1.3
    port: 53
    to: endpoint
    on: node1
    isOpen: true
    interface: eth0
    gateway: 192.168.10.11
  - address: 10.244.1.3
    port: 53
    to: endpoint
    protocol: UDP
    on: node1
    isOpen: true
    answersDns: true
probes answers node3 tracked count: 251
probes attempts:
  - via: 192.168.10.202
    address: 192.168.10.202
    port: 53
    answer: accepted
    from: node1
    through: node3
  - via: 192.168.10.202
    address: 192.168.10.202
    port: 53
    answer: accepted
    from: node2
    through: node3
probes traced:
  - via: 192.168.10.202
    source: 192.168.10.11
    address: 192.168.10.202
    port: 53
    protocol: TCP
    count: 8
    from: node1
    through: node3
    kind: node
    fates: [ { count: 8, end: passed, node: node3, to: { address: 10.244.1.3, port: 53 } } ]
  - via: 192.168.10.202
    source: 192.168.10.11
    address: 192.168.10.202
    port: 53
    protocol: UDP
    count: 1
    from: node1
    through: node3
    kind: node
    fates: [ { count: 1, end: passed, node: node3, to: { address: 10.244.1.3, port: 53 } } ]
  - via: 192.168.10.202
    source: 192.168.10.12
    address: 192.168.10.202
    port: 53
    protocol: TCP
    count: 8
    from: node2
    through: node3
    kind: node
    fates: [ { count: 8, end: passed, node: node3, to: { address: 10.244.1.3, port: 53 } } ]
  - via: 192.168.10.202
    source: 192.168.10.12
    address: 192.168.10.202
    port: 53
    protocol: UDP
    count: 1
    from: node2
    through: node3
    kind: node
    fates: [ { count: 1, end: passed, node: node3, to: { address: 10.244.1.3, port: 53 } } ]
  - source: 192.168.10.1
    address: 192.168.10.202
    port: 53
    protocol: TCP
    count: 8
    from: node3
    through: node3
    kind: gateway
    fates:
      - count: 8
        end: passed
        node: node3
        interface: eth0
        to: { address: 10.244.1.3, port: 53 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node3, isForwarded: true }
  - source: 192.168.10.11
    address: 192.168.10.202
    port: 53
    protocol: TCP
    count: 8
    from: node3
    through: node3
    kind: comparison
    fates:
      - count: 8
        end: passed
        node: node3
        interface: eth0
        to: { address: 10.244.1.3, port: 53 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node3, isForwarded: true }
probes roundTrips node2: null
probes roundTrips node3:
  node: node3
  host: 192.168.10.1
  address: 192.168.10.202
  arrivedOn: node3
  answersNode: true
