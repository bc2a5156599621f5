# Recorded in the lab.

base: healthy-layer2
about: service default/shy
cluster snapshot pools lan status assignedIPv4: 3
cluster snapshot pools lan status availableIPv4: 28
cluster snapshot peers tor metadata generation: 5
cluster snapshot bfdProfiles slow metadata generation: 3
cluster services shy:
  apiVersion: v1
  kind: Service
  metadata:
    annotations: { metallb.io/ip-allocated-from-pool: lan }
    name: shy
    namespace: default
  spec:
    ports: [ { protocol: TCP, targetPort: 8080, port: 80, nodePort: 30010 } ]
    selector: { app: shy }
    type: LoadBalancer
    sessionAffinity: None
    internalTrafficPolicy: Cluster
    externalTrafficPolicy: Cluster
    allocateLoadBalancerNodePorts: true
    ipFamilyPolicy: SingleStack
    ipFamilies: [ IPv4 ]
    clusterIPs: [ 10.96.0.18 ]
    clusterIP: 10.96.0.18
  status:
    loadBalancer: { ingress: [ { ip: 192.168.10.202, ipMode: VIP } ] }
    conditions:
      - type: metallb.io/AddressAllocated
        status: "True"
        reason: Allocated
        message: holds 192.168.10.202 from pool lan
cluster endpointSlices shy-4zbhz:
  apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  metadata:
    name: shy-4zbhz
    namespace: default
    generation: 1
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: shy
  addressType: IPv4
  endpoints:
    - addresses: [ 10.244.1.3 ]
      conditions: { ready: true, serving: true, terminating: false }
      nodeName: node1
      targetRef: { kind: Pod, namespace: default, name: shy }
  ports: [ { name: "", port: 8080, protocol: TCP } ]
cluster l2Statuses l2-pps7w:
  apiVersion: metallb.io/v1beta1
  kind: ServiceL2Status
  metadata:
    name: l2-pps7w
    namespace: metallb-system
    labels:
      metallb.io/node: node3
      metallb.io/service-name: shy
      metallb.io/service-namespace: default
    generation: 1
  spec: {}
  status: { node: node3, serviceName: shy, serviceNamespace: default }
cluster backends web-1: null
cluster backends web-2: null
cluster backends web-3: null
cluster backends shy:
  apiVersion: v1
  kind: Pod
  metadata: { annotations: {}, labels: { app: shy }, name: shy, namespace: default }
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
clues backends web-1: null
clues backends web-2: null
clues backends web-3: null
clues backends shy: { ports: [ { containerPort: 8080 } ] }
answers views node1 configuration since: 2026-12-26T10:57:26Z
answers views node1 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  L2Advertisement metallb-system/lan: "1"
  BGPPeer metallb-system/tor: "5"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "3"
answers views node1 verdict layer2 reasons:
  - { code: notOwner, message: node node1 does not answer for the service }
  - { code: electionLost, message: node node3 comes first of 3 for 192.168.10.202 }
answers views node2 configuration since: 2026-12-26T10:57:26Z
answers views node2 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  L2Advertisement metallb-system/lan: "1"
  BGPPeer metallb-system/tor: "5"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "3"
answers views node2 verdict layer2 announces: false
answers views node2 verdict layer2 reasons:
  - { code: notOwner, message: node node2 does not answer for the service }
  - { code: electionLost, message: node node3 comes first of 3 for 192.168.10.202 }
answers views node2 verdict layer2 interfaces: []
answers views node2 verdict announced layer2: []
answers views node3 configuration since: 2026-12-26T10:57:26Z
answers views node3 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  L2Advertisement metallb-system/lan: "1"
  BGPPeer metallb-system/tor: "5"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "3"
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
  - { address: 192.168.10.202, port: 80, to: address, isOpen: true }
  - { address: 10.96.0.18, port: 80, to: clusterIP, isOpen: true }
  - { address: 10.244.1.3, port: 8080, to: endpoint, on: node1, isOpen: true }
probes answers node1 tracked count: 714
probes answers node2 neighbors:
  - ip: 192.168.10.202
    interface: eth0
    onLink: true
    answers: [ { mac: 02:00:00:00:00:13, node: node3 } ]
probes answers node2 requests 192.168.10.200: null
probes answers node2 connections:
  - { address: 192.168.10.202, port: 80, to: address, isOpen: false, why: no answer }
  - { address: 10.96.0.18, port: 80, to: clusterIP, isOpen: false, why: no answer }
  - address: 10.244.1.3
    port: 8080
    to: endpoint
    on: node1
    isOpen: false
    why: no answer
probes answers node2 tracked count: 686
probes answers node3 neighbors: [ { ip: 192.168.10.202, interface: eth0, onLink: true, answers: [] } ]
probes answers node3 requests 192.168.10.202: 11
probes answers node3 connections:
  - { address: 192.168.10.202, port: 80, to: address, isOpen: false, why: no answer }
  - { address: 10.96.0.18, port: 80, to: clusterIP, isOpen: false, why: no answer }
  - address: 10.244.1.3
    port: 8080
    to: endpoint
    on: node1
    isOpen: false
    why: no answer
probes answers node3 tracked count: 650
probes attempts:
  - via: 192.168.10.202
    address: 192.168.10.202
    port: 80
    answer: none
    from: node1
    through: node3
