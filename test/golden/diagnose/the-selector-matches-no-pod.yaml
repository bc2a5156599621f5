# Recorded in the lab.

base: healthy-layer2
about: service default/lonely
cluster snapshot pools lan status assignedIPv4: 3
cluster snapshot pools lan status availableIPv4: 28
cluster services lonely:
  apiVersion: v1
  kind: Service
  metadata:
    annotations: { metallb.io/ip-allocated-from-pool: lan }
    name: lonely
    namespace: default
  spec:
    ports: [ { protocol: TCP, targetPort: 8080, port: 80, nodePort: 30007 } ]
    selector: { app: wbe }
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
cluster endpointSlices lonely-fzvq8:
  apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  metadata:
    name: lonely-fzvq8
    namespace: default
    generation: 1
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: lonely
  addressType: IPv4
  endpoints: []
  ports: []
cluster backends web-1: null
cluster backends web-2: null
cluster backends web-3: null
clues backends: null
clues nearestPod: { name: web-1, labels: { app: web } }
answers views node1 verdict layer2 reasons:
  - { code: notOwner, message: node node1 does not answer for the service }
  - code: noEndpoints
    message: no endpoint of the service can serve
    object: { kind: Service, name: lonely, namespace: default }
answers views node1 verdict bgp reasons:
  - { code: notOwner, message: no BGPAdvertisement for pool lan selects node node1 }
  - code: noEndpoints
    message: no endpoint of the service can serve
    object: { kind: Service, name: lonely, namespace: default }
answers views node2 verdict layer2 announces: false
answers views node2 verdict layer2 reasons:
  - { code: notOwner, message: node node2 does not answer for the service }
  - code: noEndpoints
    message: no endpoint of the service can serve
    object: { kind: Service, name: lonely, namespace: default }
answers views node2 verdict layer2 interfaces: []
answers views node2 verdict bgp reasons:
  - { code: notOwner, message: no BGPAdvertisement for pool lan selects node node2 }
  - code: noEndpoints
    message: no endpoint of the service can serve
    object: { kind: Service, name: lonely, namespace: default }
answers views node2 verdict announced layer2: []
answers views node3 verdict layer2 reasons:
  - { code: notOwner, message: node node3 does not answer for the service }
  - code: noEndpoints
    message: no endpoint of the service can serve
    object: { kind: Service, name: lonely, namespace: default }
answers views node3 verdict bgp reasons:
  - { code: notOwner, message: no BGPAdvertisement for pool lan selects node node3 }
  - code: noEndpoints
    message: no endpoint of the service can serve
    object: { kind: Service, name: lonely, namespace: default }
probes answers node1 neighbors: [ { ip: 192.168.10.202, interface: eth0, onLink: true, answers: [] } ]
probes answers node1 connections:
  - { address: 192.168.10.202, port: 80, to: address, isOpen: false, why: no answer }
  - { address: 10.96.0.15, port: 80, to: clusterIP, isOpen: false, why: no answer }
probes answers node1 tracked count: 181
probes answers node2 neighbors: [ { ip: 192.168.10.202, interface: eth0, onLink: true, answers: [] } ]
probes answers node2 requests 192.168.10.200: null
probes answers node2 connections:
  - { address: 192.168.10.202, port: 80, to: address, isOpen: false, why: no answer }
  - { address: 10.96.0.15, port: 80, to: clusterIP, isOpen: false, why: no answer }
probes answers node2 tracked count: 183
probes answers node3 neighbors: [ { ip: 192.168.10.202, interface: eth0, onLink: true, answers: [] } ]
probes answers node3 connections:
  - { address: 192.168.10.202, port: 80, to: address, isOpen: false, why: no answer }
  - { address: 10.96.0.15, port: 80, to: clusterIP, isOpen: false, why: no answer }
probes answers node3 tracked count: 164
probes attempts: []
probes traced: null
