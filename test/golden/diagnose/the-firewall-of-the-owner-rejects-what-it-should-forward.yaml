# Recorded on a real cluster.

base: healthy-cluster
cluster endpointSlices near-ipv4 metadata generation: 6
cluster endpointSlices near-ipv4 metadata annotations: null
cluster endpointSlices routed-near-ipv4 metadata generation: 6
cluster endpointSlices routed-near-ipv4 metadata annotations: null
cluster endpointSlices routed-ipv4 metadata generation: 6
cluster endpointSlices routed-ipv4 metadata annotations: null
cluster endpointSlices six-ipv6 metadata generation: 6
cluster endpointSlices six-ipv6 metadata annotations: null
cluster endpointSlices web-ipv4 metadata generation: 6
cluster endpointSlices web-ipv4 metadata annotations: null
cluster endpointSlices metallb-webhook-service-ipv4 metadata generation: 7
cluster endpointSlices metallb-webhook-service-ipv4 metadata annotations endpoints.kubernetes.io/last-change-trigger-time: 2026-12-29T09:51:07Z
probes answers node1 connections:
  - { address: 192.168.10.200, port: 80, to: address, isOpen: true }
  - address: 10.96.150.25
    port: 80
    to: clusterIP
    isOpen: false
    why: no such host on the network
    isRefused: false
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
    isOpen: false
    why: no such host on the network
    isRefused: false
    answersPing: true
    leavesBy: eth0
  - address: 10.244.1.3
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: cni0
probes answers node1 tracked count: 525
probes answers node2 requests 192.168.10.200: 107
probes answers node2 tracked count: 351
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
    isOpen: false
    why: no such host on the network
    isRefused: false
    answersPing: true
    leavesBy: eth0
  - address: 10.244.1.3
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: eth0
    gateway: 192.168.10.11
probes answers node3 tracked count: 248
probes attempts:
  - via: 192.168.10.200
    address: 192.168.10.200
    port: 80
    answer: none
    from: node1
    through: node2
  - via: 192.168.10.200
    address: 192.168.10.200
    port: 80
    answer: none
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
    fates: [ { count: 48, end: node, node: node2, interface: eth0, source: 192.168.10.11 } ]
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
      - count: 1
        end: node
        node: node2
        interface: eth0
        source: 192.168.10.13
        rejection: prohibited
      - { count: 47, end: node, node: node2, interface: eth0, source: 192.168.10.13 }
  - source: 192.168.10.1
    address: 192.168.10.200
    port: 80
    protocol: TCP
    count: 8
    from: node2
    through: node2
    kind: gateway
    fates:
      - count: 8
        end: node
        node: node2
        interface: lo
        source: 192.168.10.1
        rejection: prohibited
  - source: 192.168.10.11
    address: 192.168.10.200
    port: 80
    protocol: TCP
    count: 8
    from: node2
    through: node2
    kind: comparison
    fates:
      - count: 8
        end: node
        node: node2
        interface: lo
        source: 192.168.10.11
        rejection: prohibited
probes requests:
  node1:
    - { ip: 192.168.10.200, mac: 02:00:00:00:00:12, arrivedOn: eth0, isAnswered: false }
    - { ip: 192.168.10.200, mac: 02:00:00:00:00:13, arrivedOn: eth0, isAnswered: false }
  node2:
    - { ip: 192.168.10.200, mac: 02:00:00:00:00:11, arrivedOn: eth0, isAnswered: true }
    - { ip: 192.168.10.200, mac: 02:00:00:00:00:13, arrivedOn: eth0, isAnswered: true }
  node3:
    - { ip: 192.168.10.200, mac: 02:00:00:00:00:11, arrivedOn: eth0, isAnswered: false }
    - { ip: 192.168.10.200, mac: 02:00:00:00:00:12, arrivedOn: eth0, isAnswered: false }
probes arrived: { 192.168.10.200: 4 }
