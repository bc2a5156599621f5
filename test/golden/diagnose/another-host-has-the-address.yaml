# Recorded in the lab.

base: healthy-layer2
cluster configurationStates controller metadata annotations certificate-sha256.metallb.io/3c2726f2-7bc8-41b2-8def-8f093cf3de38: null
cluster configurationStates controller metadata annotations certificate-sha256.metallb.io/d0d84a7a-5f26-4b78-b495-361f4ce0bfa5: A4:27:C3:57:D9:97:D6:EA:49:4F:BB:13:E6:AB:8C:12:A8:31:C2:91:DB:53:33:34:2D:E2:7B:53:E7:9E:70:02
cluster endpointSlices near-nrqzw: null
cluster endpointSlices routed-ls2b7: null
cluster endpointSlices routed-near-nbzrv: null
cluster endpointSlices six-pqtlj: null
cluster endpointSlices web-hkdr4: null
cluster endpointSlices metallb-webhook-service-xszml: null
cluster endpointSlices near-4rcft:
  apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  metadata:
    name: near-4rcft
    namespace: default
    generation: 3
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: near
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
cluster endpointSlices routed-66pch:
  apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  metadata:
    name: routed-66pch
    namespace: default
    generation: 3
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: routed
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
cluster endpointSlices routed-near-ckkzf:
  apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  metadata:
    name: routed-near-ckkzf
    namespace: default
    generation: 3
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: routed-near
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
cluster endpointSlices six-bz998:
  apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  metadata:
    name: six-bz998
    namespace: default
    generation: 3
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: six
  addressType: IPv6
  endpoints:
    - addresses: [ fd00:10:244:1::2 ]
      conditions: { ready: true, serving: true, terminating: false }
      nodeName: node1
      targetRef: { kind: Pod, namespace: default, name: web-1 }
    - addresses: [ fd00:10:244:2::2 ]
      conditions: { ready: true, serving: true, terminating: false }
      nodeName: node2
      targetRef: { kind: Pod, namespace: default, name: web-2 }
    - addresses: [ fd00:10:244:3::2 ]
      conditions: { ready: true, serving: true, terminating: false }
      nodeName: node3
      targetRef: { kind: Pod, namespace: default, name: web-3 }
  ports: [ { name: "", port: 8080, protocol: TCP } ]
cluster endpointSlices web-hwp4s:
  apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  metadata:
    name: web-hwp4s
    namespace: default
    generation: 3
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: web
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
cluster endpointSlices metallb-webhook-service-k7858:
  apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  metadata:
    name: metallb-webhook-service-k7858
    namespace: metallb-system
    generation: 1
    labels:
      app: metallb
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: metallb-webhook-service
  addressType: IPv4
  endpoints:
    - addresses: [ 10.254.0.1 ]
      conditions: { ready: true, serving: true, terminating: false }
      nodeName: control
      targetRef: { kind: Pod, namespace: metallb-system, name: controller-0 }
  ports: [ { name: "", port: 9443, protocol: TCP } ]
cluster l2Statuses l2-6wtk5: null
cluster l2Statuses l2-dnswf: null
cluster l2Statuses l2-p5rsn: null
cluster l2Statuses l2-cgmff:
  apiVersion: metallb.io/v1beta1
  kind: ServiceL2Status
  metadata:
    name: l2-cgmff
    namespace: metallb-system
    labels:
      metallb.io/node: node3
      metallb.io/service-name: near
      metallb.io/service-namespace: default
    generation: 1
  spec: {}
  status: { node: node3, serviceName: near, serviceNamespace: default }
cluster l2Statuses l2-g692k:
  apiVersion: metallb.io/v1beta1
  kind: ServiceL2Status
  metadata:
    name: l2-g692k
    namespace: metallb-system
    labels:
      metallb.io/node: node2
      metallb.io/service-name: six
      metallb.io/service-namespace: default
    generation: 1
  spec: {}
  status: { node: node2, serviceName: six, serviceNamespace: default }
cluster l2Statuses l2-tpsgf:
  apiVersion: metallb.io/v1beta1
  kind: ServiceL2Status
  metadata:
    name: l2-tpsgf
    namespace: metallb-system
    labels:
      metallb.io/node: node2
      metallb.io/service-name: web
      metallb.io/service-namespace: default
    generation: 1
  spec: {}
  status: { node: node2, serviceName: web, serviceNamespace: default }
cluster dhcpLeases: []
answers views node1 configuration since: 2026-12-27T20:20:57Z
answers views node2 configuration since: 2026-12-27T20:20:57Z
answers views node3 configuration since: 2026-12-27T20:20:57Z
probes answers node1 neighbors:
  - ip: 192.168.10.200
    interface: eth0
    onLink: true
    answers: [ { mac: 02:00:00:00:00:01 }, { mac: 02:00:00:00:00:12, node: node2 } ]
probes answers node1 connections:
  - { address: 192.168.10.200, port: 80, to: address, isOpen: true }
  - { address: 10.96.0.11, port: 80, to: clusterIP, isOpen: true }
  - address: 10.244.1.2
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: cni0
  - address: 10.244.2.2
    port: 8080
    to: endpoint
    on: node2
    isOpen: true
    interface: eth0
    gateway: 192.168.10.12
  - address: 10.244.3.2
    port: 8080
    to: endpoint
    on: node3
    isOpen: true
    interface: eth0
    gateway: 192.168.10.13
probes answers node1 tracked count: 725
probes answers node1 reach:
  - to: default
    address: 198.51.100.1
    interface: eth0
    gateway: 192.168.10.1
    gatewayAnswersPing: true
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node1 proxyProblem:
  why: "kube-proxy's health port does not answer: connect ECONNREFUSED 127.0.0.1:10256"
  isAbsent: true
probes answers node2 neighbors:
  - ip: 192.168.10.200
    interface: eth0
    onLink: true
    answers: [ { mac: 02:00:00:00:00:01 } ]
probes answers node2 requests 192.168.10.200: 18
probes answers node2 connections:
  - { address: 192.168.10.200, port: 80, to: address, isOpen: true }
  - { address: 10.96.0.11, port: 80, to: clusterIP, isOpen: true }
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
probes answers node2 tracked count: 971
probes answers node2 reach:
  - to: default
    address: 198.51.100.1
    interface: eth0
    gateway: 192.168.10.1
    gatewayAnswersPing: true
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node2 proxyProblem:
  why: "kube-proxy's health port does not answer: connect ECONNREFUSED 127.0.0.1:10256"
  isAbsent: true
probes answers node3 neighbors:
  - ip: 192.168.10.200
    interface: eth0
    onLink: true
    answers: [ { mac: 02:00:00:00:00:01 }, { mac: 02:00:00:00:00:12, node: node2 } ]
probes answers node3 connections:
  - { address: 192.168.10.200, port: 80, to: address, isOpen: true }
  - { address: 10.96.0.11, port: 80, to: clusterIP, isOpen: true }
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
    interface: eth0
    gateway: 192.168.10.12
  - address: 10.244.3.2
    port: 8080
    to: endpoint
    on: node3
    isOpen: true
    interface: cni0
probes answers node3 tracked count: 828
probes answers node3 reach:
  - to: default
    address: 198.51.100.1
    interface: eth0
    gateway: 192.168.10.1
    gatewayAnswersPing: true
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node3 proxyProblem:
  why: "kube-proxy's health port does not answer: connect ECONNREFUSED 127.0.0.1:10256"
  isAbsent: true
probes attempts:
  - via: 192.168.10.200
    address: 192.168.10.200
    port: 80
    answer: refused
    from: node1
    through: node2
  - via: 192.168.10.200
    address: 192.168.10.200
    port: 80
    answer: accepted
    from: node1
    through: node2
  - via: 192.168.10.200
    address: 192.168.10.200
    port: 80
    answer: refused
    from: node3
    through: node2
  - via: 192.168.10.200
    address: 192.168.10.200
    port: 80
    answer: accepted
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
      - count: 48
        end: network
        node: node1
        interface: eth0
        next: node2
        source: 192.168.10.11
        rejection: reset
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
      - { count: 16, end: passed, node: node2, to: { address: 10.244.2.2, port: 8080 } }
      - { count: 18, end: passed, node: node2, to: { address: 10.244.3.2, port: 8080 } }
      - { count: 14, end: passed, node: node2, to: { address: 10.244.1.2, port: 8080 } }
  - source: 192.168.10.1
    address: 192.168.10.200
    port: 80
    protocol: TCP
    count: 12
    from: node2
    through: node2
    kind: gateway
    fates:
      - count: 3
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
      - count: 5
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
      - count: 4
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.1.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
  - source: 192.168.10.11
    address: 192.168.10.200
    port: 80
    protocol: TCP
    count: 12
    from: node2
    through: node2
    kind: comparison
    fates:
      - count: 4
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
      - count: 6
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.1.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
      - count: 2
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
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
      - count: 48
        end: network
        node: node3
        interface: eth0
        next: node2
        source: 192.168.10.13
        rejection: reset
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
      - { count: 16, end: passed, node: node2, to: { address: 10.244.1.2, port: 8080 } }
      - { count: 14, end: passed, node: node2, to: { address: 10.244.3.2, port: 8080 } }
      - { count: 18, end: passed, node: node2, to: { address: 10.244.2.2, port: 8080 } }
probes roundTrips: [ { node: node2, host: 192.168.10.1, address: 192.168.10.200, answersNode: true } ]
