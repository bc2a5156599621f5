# Recorded on a real cluster.

base: healthy-cluster
cluster abandonedLease:
  kind: Lease
  apiVersion: coordination.k8s.io/v1
  metadata: { name: metallb-controller, namespace: metallb-system }
  spec:
    holderIdentity: controller-55df4d44fc-node2_a4ed8d30-b7cd-4cec-a94a-9c6ee6a07c17
    leaseDurationSeconds: 15
    acquireTime: 2026-12-29T09:47:02.174000Z
    renewTime: 2026-12-29T09:49:45.203000Z
    leaseTransitions: 0
cluster webhookTrouble: 'failed to call webhook: Post
  "https://metallb-webhook-service.metallb-system.svc:443/validate-metallb-io-v1beta1-ipaddresspool?timeout=10s":
  context deadline exceeded'
answers views node2: null
answers silent node2:
  node: node2
  error: "GET /api/v1/namespaces/metallb-system/pods/speaker-node2/portforward: Opening handshake has timed out"
  isUnreachable: true
probes answers node1 connections:
  - { address: 192.168.10.200, port: 80, to: address, isOpen: true }
  - { address: 10.96.150.25, port: 80, to: clusterIP, isOpen: true }
  - address: 10.244.3.2
    port: 8080
    to: endpoint
    on: node3
    isOpen: true
    interface: eth0
    gateway: 192.168.10.13
  - address: 10.244.2.3
    port: 8080
    to: endpoint
    on: node2
    isOpen: true
    interface: eth0
    gateway: 192.168.10.12
  - address: 10.244.1.3
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: cni0
probes answers node1 tracked count: 452
probes answers node2: null
probes answers node3 connections:
  - { address: 192.168.10.200, port: 80, to: address, isOpen: true }
  - { address: 10.96.150.25, port: 80, to: clusterIP, isOpen: true }
  - address: 10.244.3.2
    port: 8080
    to: endpoint
    on: node3
    isOpen: true
    interface: cni0
  - address: 10.244.2.3
    port: 8080
    to: endpoint
    on: node2
    isOpen: true
    interface: eth0
    gateway: 192.168.10.12
  - address: 10.244.1.3
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: eth0
    gateway: 192.168.10.11
probes answers node3 tracked count: 271
probes attempts:
  - via: 192.168.10.200
    address: 192.168.10.200
    port: 80
    answer: accepted
    loses: 1500
    passes: 1400
    from: node1
    through: node2
  - via: 192.168.10.200
    address: 192.168.10.200
    port: 80
    answer: accepted
    loses: 1500
    passes: 1400
    from: node3
    through: node2
probes traced:
  - via: 192.168.10.200
    source: 192.168.10.11
    address: 192.168.10.200
    port: 80
    protocol: TCP
    count: 48
    from: node1
    through: node2
    kind: node
    fates:
      - { count: 20, end: passed, node: node2, to: { address: 10.244.1.3, port: 8080 } }
      - { count: 11, end: passed }
      - { count: 17, end: passed, node: node2, to: { address: 10.244.3.2, port: 8080 } }
  - via: 192.168.10.200
    source: 192.168.10.13
    address: 192.168.10.200
    port: 80
    protocol: TCP
    count: 48
    from: node3
    through: node2
    kind: node
    fates:
      - { count: 15, end: passed, node: node2, to: { address: 10.244.1.3, port: 8080 } }
      - { count: 15, end: passed, node: node2, to: { address: 10.244.3.2, port: 8080 } }
      - { count: 18, end: passed }
probes roundTrips node2: null
probes requests:
  node1: [ { ip: 192.168.10.200, mac: 02:00:00:00:00:13, arrivedOn: eth0, isAnswered: false } ]
  node3: [ { ip: 192.168.10.200, mac: 02:00:00:00:00:11, arrivedOn: eth0, isAnswered: false } ]
probes arrived: {}
