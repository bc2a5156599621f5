# Recorded in the lab.

base: healthy-layer2
about: service default/wrong-port
cluster snapshot pools lan status assignedIPv4: 3
cluster snapshot pools lan status availableIPv4: 28
cluster snapshot peers tor metadata generation: 5
cluster snapshot bfdProfiles slow metadata generation: 3
cluster services wrong-port:
  apiVersion: v1
  kind: Service
  metadata:
    annotations: { metallb.io/ip-allocated-from-pool: lan }
    name: wrong-port
    namespace: default
  spec:
    ports: [ { protocol: TCP, targetPort: 9999, port: 80, nodePort: 30009 } ]
    selector: { app: web }
    type: LoadBalancer
    sessionAffinity: None
    internalTrafficPolicy: Cluster
    externalTrafficPolicy: Cluster
    allocateLoadBalancerNodePorts: true
    ipFamilyPolicy: SingleStack
    ipFamilies: [ IPv4 ]
    clusterIPs: [ 10.96.0.17 ]
    clusterIP: 10.96.0.17
  status:
    loadBalancer: { ingress: [ { ip: 192.168.10.202, ipMode: VIP } ] }
    conditions:
      - type: metallb.io/AddressAllocated
        status: "True"
        reason: Allocated
        message: holds 192.168.10.202 from pool lan
cluster endpointSlices wrong-port-qhv6f:
  apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  metadata:
    name: wrong-port-qhv6f
    namespace: default
    generation: 1
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: wrong-port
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
  ports: [ { name: "", port: 9999, protocol: TCP } ]
cluster l2Statuses l2-d92tm:
  apiVersion: metallb.io/v1beta1
  kind: ServiceL2Status
  metadata:
    name: l2-d92tm
    namespace: metallb-system
    labels:
      metallb.io/node: node3
      metallb.io/service-name: wrong-port
      metallb.io/service-namespace: default
    generation: 1
  spec: {}
  status: { node: node3, serviceName: wrong-port, serviceNamespace: default }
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
  - address: 192.168.10.202
    port: 80
    to: address
    isOpen: false
    why: connection refused
  - address: 10.96.0.17
    port: 80
    to: clusterIP
    isOpen: false
    why: connection refused
  - address: 10.244.1.2
    port: 9999
    to: endpoint
    on: node1
    isOpen: false
    why: connection refused
  - address: 10.244.2.2
    port: 9999
    to: endpoint
    on: node2
    isOpen: false
    why: connection refused
  - address: 10.244.3.2
    port: 9999
    to: endpoint
    on: node3
    isOpen: false
    why: connection refused
probes answers node1 tracked count: 674
probes answers node2 neighbors:
  - ip: 192.168.10.202
    interface: eth0
    onLink: true
    answers: [ { mac: 02:00:00:00:00:13, node: node3 } ]
probes answers node2 requests 192.168.10.200: null
probes answers node2 connections:
  - address: 192.168.10.202
    port: 80
    to: address
    isOpen: false
    why: connection refused
  - address: 10.96.0.17
    port: 80
    to: clusterIP
    isOpen: false
    why: connection refused
  - address: 10.244.1.2
    port: 9999
    to: endpoint
    on: node1
    isOpen: false
    why: connection refused
  - address: 10.244.2.2
    port: 9999
    to: endpoint
    on: node2
    isOpen: false
    why: connection refused
  - address: 10.244.3.2
    port: 9999
    to: endpoint
    on: node3
    isOpen: false
    why: connection refused
probes answers node2 tracked count: 651
probes answers node3 neighbors: [ { ip: 192.168.10.202, interface: eth0, onLink: true, answers: [] } ]
probes answers node3 requests 192.168.10.202: 5
probes answers node3 connections:
  - address: 192.168.10.202
    port: 80
    to: address
    isOpen: false
    why: connection refused
  - address: 10.96.0.17
    port: 80
    to: clusterIP
    isOpen: false
    why: connection refused
  - address: 10.244.1.2
    port: 9999
    to: endpoint
    on: node1
    isOpen: false
    why: connection refused
  - address: 10.244.2.2
    port: 9999
    to: endpoint
    on: node2
    isOpen: false
    why: connection refused
  - address: 10.244.3.2
    port: 9999
    to: endpoint
    on: node3
    isOpen: false
    why: connection refused
probes answers node3 tracked count: 615
probes attempts:
  - via: 192.168.10.202
    address: 192.168.10.202
    port: 80
    answer: refused
    from: node1
    through: node3
