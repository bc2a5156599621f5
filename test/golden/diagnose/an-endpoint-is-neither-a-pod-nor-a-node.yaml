# Recorded in the lab.

base: healthy-lab
about: service default/outside
cluster snapshot pools lan status assignedIPv4: 3
cluster snapshot pools lan status availableIPv4: 28
cluster services outside:
  apiVersion: v1
  kind: Service
  metadata:
    annotations:
      metallb.io/ip-allocated-from-pool: lan
      controller.metallb.io/last-ips: default/outside=192.168.10.202
    name: outside
    namespace: default
  spec:
    ports: [ { protocol: TCP, targetPort: 8080, port: 80, nodePort: 30015 } ]
    type: LoadBalancer
    sessionAffinity: None
    internalTrafficPolicy: Cluster
    externalTrafficPolicy: Cluster
    allocateLoadBalancerNodePorts: true
    ipFamilyPolicy: SingleStack
    ipFamilies: [ IPv4 ]
    clusterIPs: [ 10.96.0.23 ]
    clusterIP: 10.96.0.23
  status:
    loadBalancer: { ingress: [ { ip: 192.168.10.202, ipMode: VIP } ] }
    conditions:
      - type: metallb.io/AddressAllocated
        status: "True"
        reason: Allocated
        message: holds 192.168.10.202 from pool lan
cluster endpointSlices outside-1:
  apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  addressType: IPv4
  endpoints: [ { addresses: [ 192.168.10.1 ], conditions: { ready: true } } ]
  metadata:
    annotations: {}
    labels: { kubernetes.io/service-name: outside }
    name: outside-1
    namespace: default
    generation: 1
  ports: [ { port: 8080, protocol: TCP } ]
cluster l2Statuses l2-outside-node3:
  apiVersion: metallb.io/v1beta1
  kind: ServiceL2Status
  metadata:
    name: l2-outside-node3
    namespace: metallb-system
    labels:
      metallb.io/node: node3
      metallb.io/service-name: outside
      metallb.io/service-namespace: default
    generation: 1
  spec: {}
  status: { node: node3, serviceName: outside, serviceNamespace: default }
cluster backends: null
clues backends: null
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
probes answers node1 tracked count: 510
probes answers node1 untested: [ 192.168.10.1 ]
probes answers node2 neighbors:
  - ip: 192.168.10.202
    interface: eth0
    onLink: true
    answers: [ { mac: 02:00:00:00:00:13, node: node3 } ]
probes answers node2 requests 192.168.10.200: null
probes answers node2 connections: []
probes answers node2 tracked count: 238
probes answers node2 untested: [ 192.168.10.1 ]
probes answers node3 neighbors: [ { ip: 192.168.10.202, interface: eth0, onLink: true, answers: [] } ]
probes answers node3 requests 192.168.10.202: 71
probes answers node3 tracked count: 640
probes answers node3 untested: [ 192.168.10.1 ]
probes attempts: []
probes traced: []
probes roundTrips node2: null
probes roundTrips node3:
  node: node3
  host: 192.168.10.1
  address: 192.168.10.202
  arrivedOn: node3
  answersNode: true
