# Recorded in the lab.

about: service default/web
cluster:
  pods:
    - apiVersion: v1
      kind: Pod
      metadata:
        name: controller-0
        namespace: metallb-system
        labels: { app: metallb, component: controller }
      spec:
        nodeName: control
        hostNetwork: true
        serviceAccountName: controller
        containers: [ { name: controller, image: metallb:lab } ]
      status:
        phase: Running
        hostIP: 10.254.0.1
        podIP: 10.254.0.1
        podIPs: [ { ip: 10.254.0.1 } ]
        conditions: [ { type: Ready, status: "True" } ]
        containerStatuses: [ { name: controller, ready: true, restartCount: 0 } ]
    - apiVersion: v1
      kind: Pod
      metadata:
        name: speaker-node1
        namespace: metallb-system
        labels: { app: metallb, component: speaker }
      spec:
        nodeName: node1
        hostNetwork: true
        serviceAccountName: speaker
        containers: [ { name: speaker, image: metallb:lab } ]
      status:
        phase: Running
        hostIP: 192.168.10.11
        podIP: 192.168.10.11
        podIPs: [ { ip: 192.168.10.11 } ]
        conditions: [ { type: Ready, status: "True" } ]
        containerStatuses: [ { name: speaker, ready: true, restartCount: 0 } ]
    - apiVersion: v1
      kind: Pod
      metadata:
        name: speaker-node2
        namespace: metallb-system
        labels: { app: metallb, component: speaker }
      spec:
        nodeName: node2
        hostNetwork: true
        serviceAccountName: speaker
        containers: [ { name: speaker, image: metallb:lab } ]
      status:
        phase: Running
        hostIP: 192.168.10.12
        podIP: 192.168.10.12
        podIPs: [ { ip: 192.168.10.12 } ]
        conditions: [ { type: Ready, status: "True" } ]
        containerStatuses: [ { name: speaker, ready: true, restartCount: 0 } ]
    - apiVersion: v1
      kind: Pod
      metadata:
        name: speaker-node3
        namespace: metallb-system
        labels: { app: metallb, component: speaker }
      spec:
        nodeName: node3
        hostNetwork: true
        serviceAccountName: speaker
        containers: [ { name: speaker, image: metallb:lab } ]
      status:
        phase: Running
        hostIP: 192.168.10.13
        podIP: 192.168.10.13
        podIPs: [ { ip: 192.168.10.13 } ]
        conditions: [ { type: Ready, status: "True" } ]
        containerStatuses: [ { name: speaker, ready: true, restartCount: 0 } ]
  configurationStates:
    - apiVersion: metallb.io/v1beta1
      kind: ConfigurationState
      metadata:
        namespace: metallb-system
        name: controller
        labels: { metallb.io/component-type: controller }
        annotations:
          certificate-sha256.metallb.io/3c2726f2-7bc8-41b2-8def-8f093cf3de38: B8:E9:0E:3D:B6:12:3A:74:1E:1F:B9:46:02:4C:AE:C1:82:77:89:92:EC:E2:92:2A:C9:7C:8A:A8:63:F8:AA:AB
        generation: 1
      status:
        result: Valid
        errorSummary: ""
        conditions: [ { type: poolReconcilerValid, status: "True", reason: Reconciled, message: "" } ]
    - apiVersion: metallb.io/v1beta1
      kind: ConfigurationState
      metadata:
        namespace: metallb-system
        name: speaker-node1
        labels: { metallb.io/component-type: speaker, metallb.io/node-name: node1 }
        annotations: {}
        generation: 1
      status:
        result: Valid
        errorSummary: ""
        conditions: [ { type: configReconcilerValid, status: "True", reason: Reconciled, message: "" } ]
    - apiVersion: metallb.io/v1beta1
      kind: ConfigurationState
      metadata:
        namespace: metallb-system
        name: speaker-node2
        labels: { metallb.io/component-type: speaker, metallb.io/node-name: node2 }
        annotations: {}
        generation: 1
      status:
        result: Valid
        errorSummary: ""
        conditions: [ { type: configReconcilerValid, status: "True", reason: Reconciled, message: "" } ]
    - apiVersion: metallb.io/v1beta1
      kind: ConfigurationState
      metadata:
        namespace: metallb-system
        name: speaker-node3
        labels: { metallb.io/component-type: speaker, metallb.io/node-name: node3 }
        annotations: {}
        generation: 1
      status:
        result: Valid
        errorSummary: ""
        conditions: [ { type: configReconcilerValid, status: "True", reason: Reconciled, message: "" } ]
  snapshot:
    pools:
      - apiVersion: metallb.io/v1beta1
        kind: IPAddressPool
        metadata: { name: lan, namespace: metallb-system, generation: 1 }
        spec: { addresses: [ 192.168.10.200-192.168.10.230 ], autoAssign: true, avoidBuggyIPs: false }
        status: { assignedIPv4: 2, assignedIPv6: 0, availableIPv4: 29, availableIPv6: 0 }
      - apiVersion: metallb.io/v1beta1
        kind: IPAddressPool
        metadata: { name: routed, namespace: metallb-system, generation: 1 }
        spec: { addresses: [ 203.0.113.0/28 ], autoAssign: false, avoidBuggyIPs: false }
        status: { assignedIPv4: 2, assignedIPv6: 0, availableIPv4: 14, availableIPv6: 0 }
      - apiVersion: metallb.io/v1beta1
        kind: IPAddressPool
        metadata: { name: six, namespace: metallb-system, generation: 1 }
        spec:
          addresses: [ fd00:192:168:10::200-fd00:192:168:10::250 ]
          autoAssign: false
          avoidBuggyIPs: false
        status: { assignedIPv4: 0, assignedIPv6: 1, availableIPv4: 0, availableIPv6: 80 }
    l2Advertisements:
      - apiVersion: metallb.io/v1beta1
        kind: L2Advertisement
        metadata: { name: lan, namespace: metallb-system, generation: 1 }
        spec: { ipAddressPools: [ lan, six ] }
    bgpAdvertisements:
      - apiVersion: metallb.io/v1beta1
        kind: BGPAdvertisement
        metadata: { name: routed, namespace: metallb-system, generation: 1 }
        spec: { ipAddressPools: [ routed ], aggregationLength: 32, aggregationLengthV6: 128 }
    peers:
      - apiVersion: metallb.io/v1beta2
        kind: BGPPeer
        metadata: { name: tor, namespace: metallb-system, generation: 1 }
        spec:
          myASN: 64512
          peerASN: 64513
          peerAddress: 192.168.10.1
          password: secret
          bfdProfile: slow
          connectTime: 1s
          holdTime: 9s
          disableMP: false
          dualStackAddressFamily: false
          passwordSecret: {}
          peerPort: 179
    bfdProfiles:
      - apiVersion: metallb.io/v1beta1
        kind: BFDProfile
        metadata: { name: slow, namespace: metallb-system, generation: 1 }
        spec: { receiveInterval: 1000, transmitInterval: 1000, detectMultiplier: 5 }
    communities: []
    nodes:
      - apiVersion: v1
        kind: Node
        metadata:
          name: node1
          labels:
            kubernetes.io/hostname: node1
            kubernetes.io/os: linux
            kubernetes.io/arch: amd64
        spec: { podCIDRs: [ 10.244.1.0/24, fd00:10:244:1::/64 ] }
        status:
          addresses:
            - { type: InternalIP, address: 192.168.10.11 }
            - { type: InternalIP, address: fd00:192:168:10::11 }
            - { type: Hostname, address: node1 }
          conditions:
            - type: Ready
              status: "True"
              reason: KubeletReady
              message: the lab runs this node
      - apiVersion: v1
        kind: Node
        metadata:
          name: node2
          labels:
            kubernetes.io/hostname: node2
            kubernetes.io/os: linux
            kubernetes.io/arch: amd64
        spec: { podCIDRs: [ 10.244.2.0/24, fd00:10:244:2::/64 ] }
        status:
          addresses:
            - { type: InternalIP, address: 192.168.10.12 }
            - { type: InternalIP, address: fd00:192:168:10::12 }
            - { type: Hostname, address: node2 }
          conditions:
            - type: Ready
              status: "True"
              reason: KubeletReady
              message: the lab runs this node
      - apiVersion: v1
        kind: Node
        metadata:
          name: node3
          labels:
            kubernetes.io/hostname: node3
            kubernetes.io/os: linux
            kubernetes.io/arch: amd64
        spec: { podCIDRs: [ 10.244.3.0/24, fd00:10:244:3::/64 ] }
        status:
          addresses:
            - { type: InternalIP, address: 192.168.10.13 }
            - { type: InternalIP, address: fd00:192:168:10::13 }
            - { type: Hostname, address: node3 }
          conditions:
            - type: Ready
              status: "True"
              reason: KubeletReady
              message: the lab runs this node
    namespaces:
      - apiVersion: v1
        kind: Namespace
        metadata: { name: default, labels: { kubernetes.io/metadata.name: default } }
        spec: {}
        status: { phase: Active }
      - apiVersion: v1
        kind: Namespace
        metadata: { name: kube-node-lease, labels: { kubernetes.io/metadata.name: kube-node-lease } }
        spec: {}
        status: { phase: Active }
      - apiVersion: v1
        kind: Namespace
        metadata: { name: kube-public, labels: { kubernetes.io/metadata.name: kube-public } }
        spec: {}
        status: { phase: Active }
      - apiVersion: v1
        kind: Namespace
        metadata: { name: kube-system, labels: { kubernetes.io/metadata.name: kube-system } }
        spec: {}
        status: { phase: Active }
      - apiVersion: v1
        kind: Namespace
        metadata:
          name: metallb-system
          labels:
            pod-security.kubernetes.io/audit: privileged
            pod-security.kubernetes.io/enforce: privileged
            pod-security.kubernetes.io/warn: privileged
            kubernetes.io/metadata.name: metallb-system
        spec: {}
        status: { phase: Active }
  services:
    - apiVersion: v1
      kind: Service
      metadata:
        name: near
        namespace: default
        annotations: { metallb.io/ip-allocated-from-pool: lan }
      spec:
        type: LoadBalancer
        selector: { app: web }
        ports: [ { protocol: TCP, targetPort: 8080, port: 80, nodePort: 30001 } ]
        externalTrafficPolicy: Local
        sessionAffinity: None
        internalTrafficPolicy: Cluster
        allocateLoadBalancerNodePorts: true
        ipFamilyPolicy: SingleStack
        ipFamilies: [ IPv4 ]
        clusterIPs: [ 10.96.0.12 ]
        clusterIP: 10.96.0.12
        healthCheckNodePort: 30002
      status:
        loadBalancer: { ingress: [ { ip: 192.168.10.201, ipMode: VIP } ] }
        conditions:
          - type: metallb.io/AddressAllocated
            status: "True"
            reason: Allocated
            message: holds 192.168.10.201 from pool lan
    - apiVersion: v1
      kind: Service
      metadata:
        name: routed
        annotations: { metallb.io/address-pool: routed, metallb.io/ip-allocated-from-pool: routed }
        namespace: default
      spec:
        type: LoadBalancer
        selector: { app: web }
        ports: [ { protocol: TCP, targetPort: 8080, port: 80, nodePort: 30004 } ]
        sessionAffinity: None
        internalTrafficPolicy: Cluster
        externalTrafficPolicy: Cluster
        allocateLoadBalancerNodePorts: true
        ipFamilyPolicy: SingleStack
        ipFamilies: [ IPv4 ]
        clusterIPs: [ 10.96.0.13 ]
        clusterIP: 10.96.0.13
      status:
        loadBalancer: { ingress: [ { ip: 203.0.113.0, ipMode: VIP } ] }
        conditions:
          - type: metallb.io/AddressAllocated
            status: "True"
            reason: Allocated
            message: holds 203.0.113.0 from pool routed
    - apiVersion: v1
      kind: Service
      metadata:
        name: routed-near
        annotations: { metallb.io/address-pool: routed, metallb.io/ip-allocated-from-pool: routed }
        namespace: default
      spec:
        type: LoadBalancer
        selector: { app: web }
        ports: [ { protocol: TCP, targetPort: 8080, port: 80, nodePort: 30005 } ]
        externalTrafficPolicy: Local
        sessionAffinity: None
        internalTrafficPolicy: Cluster
        allocateLoadBalancerNodePorts: true
        ipFamilyPolicy: SingleStack
        ipFamilies: [ IPv4 ]
        clusterIPs: [ 10.96.0.14 ]
        clusterIP: 10.96.0.14
        healthCheckNodePort: 30006
      status:
        loadBalancer: { ingress: [ { ip: 203.0.113.1, ipMode: VIP } ] }
        conditions:
          - type: metallb.io/AddressAllocated
            status: "True"
            reason: Allocated
            message: holds 203.0.113.1 from pool routed
    - apiVersion: v1
      kind: Service
      metadata:
        name: six
        annotations: { metallb.io/address-pool: six, metallb.io/ip-allocated-from-pool: six }
        namespace: default
      spec:
        type: LoadBalancer
        selector: { app: web }
        ports: [ { protocol: TCP, targetPort: 8080, port: 80, nodePort: 30003 } ]
        ipFamilies: [ IPv6 ]
        sessionAffinity: None
        internalTrafficPolicy: Cluster
        externalTrafficPolicy: Cluster
        allocateLoadBalancerNodePorts: true
        ipFamilyPolicy: SingleStack
        clusterIPs: [ fd00:10:96::a ]
        clusterIP: fd00:10:96::a
      status:
        loadBalancer: { ingress: [ { ip: fd00:192:168:10::200, ipMode: VIP } ] }
        conditions:
          - type: metallb.io/AddressAllocated
            status: "True"
            reason: Allocated
            message: holds fd00:192:168:10::200 from pool six
    - apiVersion: v1
      kind: Service
      metadata:
        name: web
        namespace: default
        annotations: { metallb.io/ip-allocated-from-pool: lan }
      spec:
        type: LoadBalancer
        selector: { app: web }
        ports: [ { protocol: TCP, targetPort: 8080, port: 80, nodePort: 30000 } ]
        sessionAffinity: None
        internalTrafficPolicy: Cluster
        externalTrafficPolicy: Cluster
        allocateLoadBalancerNodePorts: true
        ipFamilyPolicy: SingleStack
        ipFamilies: [ IPv4 ]
        clusterIPs: [ 10.96.0.11 ]
        clusterIP: 10.96.0.11
      status:
        loadBalancer: { ingress: [ { ip: 192.168.10.200, ipMode: VIP } ] }
        conditions:
          - type: metallb.io/AddressAllocated
            status: "True"
            reason: Allocated
            message: holds 192.168.10.200 from pool lan
    - apiVersion: v1
      kind: Service
      metadata:
        name: metallb-webhook-service
        namespace: metallb-system
        labels: { app: metallb }
      spec:
        selector: { app: metallb, component: controller }
        ports: [ { protocol: TCP, targetPort: 9443, port: 443 } ]
        type: ClusterIP
        sessionAffinity: None
        internalTrafficPolicy: Cluster
        ipFamilyPolicy: SingleStack
        ipFamilies: [ IPv4 ]
        clusterIPs: [ 10.96.0.10 ]
        clusterIP: 10.96.0.10
      status: { loadBalancer: {} }
  endpointSlices:
    - apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata:
        name: near-nrqzw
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
    - apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata:
        name: routed-ls2b7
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
    - apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata:
        name: routed-near-nbzrv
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
    - apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata:
        name: six-pqtlj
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
    - apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata:
        name: web-hkdr4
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
    - apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata:
        name: metallb-webhook-service-xszml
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
  l2Statuses:
    - apiVersion: metallb.io/v1beta1
      kind: ServiceL2Status
      metadata:
        name: l2-6wtk5
        namespace: metallb-system
        labels:
          metallb.io/node: node2
          metallb.io/service-name: web
          metallb.io/service-namespace: default
        generation: 1
      spec: {}
      status: { node: node2, serviceName: web, serviceNamespace: default }
    - apiVersion: metallb.io/v1beta1
      kind: ServiceL2Status
      metadata:
        name: l2-dnswf
        namespace: metallb-system
        labels:
          metallb.io/node: node3
          metallb.io/service-name: near
          metallb.io/service-namespace: default
        generation: 1
      spec: {}
      status: { node: node3, serviceName: near, serviceNamespace: default }
    - apiVersion: metallb.io/v1beta1
      kind: ServiceL2Status
      metadata:
        name: l2-p5rsn
        namespace: metallb-system
        labels:
          metallb.io/node: node2
          metallb.io/service-name: six
          metallb.io/service-namespace: default
        generation: 1
      spec: {}
      status: { node: node2, serviceName: six, serviceNamespace: default }
  unread: []
  missing: [ servicecidrs ]
  backends:
    - apiVersion: v1
      kind: Pod
      metadata: { name: web-1, labels: { app: web }, namespace: default }
      spec:
        nodeName: node1
        containers: [ { name: web, image: lab/web, ports: [ { containerPort: 8080 } ] } ]
      status:
        phase: Running
        hostIP: 192.168.10.11
        podIP: 10.244.1.2
        podIPs: [ { ip: 10.244.1.2 }, { ip: fd00:10:244:1::2 } ]
        conditions:
          - { type: PodScheduled, status: "True" }
          - { type: Initialized, status: "True" }
          - { type: ContainersReady, status: "True" }
          - { type: Ready, status: "True" }
        containerStatuses: [ { name: web, ready: true, restartCount: 0 } ]
    - apiVersion: v1
      kind: Pod
      metadata: { name: web-2, labels: { app: web }, namespace: default }
      spec:
        nodeName: node2
        containers: [ { name: web, image: lab/web, ports: [ { containerPort: 8080 } ] } ]
      status:
        phase: Running
        hostIP: 192.168.10.12
        podIP: 10.244.2.2
        podIPs: [ { ip: 10.244.2.2 }, { ip: fd00:10:244:2::2 } ]
        conditions:
          - { type: PodScheduled, status: "True" }
          - { type: Initialized, status: "True" }
          - { type: ContainersReady, status: "True" }
          - { type: Ready, status: "True" }
        containerStatuses: [ { name: web, ready: true, restartCount: 0 } ]
    - apiVersion: v1
      kind: Pod
      metadata: { name: web-3, labels: { app: web }, namespace: default }
      spec:
        nodeName: node3
        containers: [ { name: web, image: lab/web, ports: [ { containerPort: 8080 } ] } ]
      status:
        phase: Running
        hostIP: 192.168.10.13
        podIP: 10.244.3.2
        podIPs: [ { ip: 10.244.3.2 }, { ip: fd00:10:244:3::2 } ]
        conditions:
          - { type: PodScheduled, status: "True" }
          - { type: Initialized, status: "True" }
          - { type: ContainersReady, status: "True" }
          - { type: Ready, status: "True" }
        containerStatuses: [ { name: web, ready: true, restartCount: 0 } ]
  otherInstallations: []
clues:
  backends:
    web-1: { ports: [ { containerPort: 8080 } ] }
    web-2: { ports: [ { containerPort: 8080 } ] }
    web-3: { ports: [ { containerPort: 8080 } ] }
answers:
  views:
    - node: node1
      speaker:
        options: { ignoreExcludeLb: false, lbClass: "", drainCordoned: false, balanced: false }
        members: [ node1, node2, node3 ]
        held: []
        interfaces: { node1: [], node2: [], node3: [] }
        reports:
          node1: { forwarding: failed, failingPorts: [], drainCordoned: false }
          node2: { forwarding: failed, failingPorts: [], drainCordoned: false }
          node3: { forwarding: failed, failingPorts: [], drainCordoned: false }
      configuration:
        since: 2026-12-26T10:56:35Z
        differs: []
        generations:
          IPAddressPool metallb-system/lan: "1"
          IPAddressPool metallb-system/six: "1"
          IPAddressPool metallb-system/routed: "1"
          L2Advertisement metallb-system/lan: "1"
          BGPPeer metallb-system/tor: "1"
          BGPAdvertisement metallb-system/routed: "1"
          BFDProfile metallb-system/slow: "1"
      verdict:
        layer2:
          node: node1
          announces: false
          reasons:
            - { code: notOwner, message: node node1 does not answer for the service }
            - { code: electionLost, message: node node2 comes first of 3 for 192.168.10.200 }
          interfaces: []
          score: 0
        bgp:
          node: node1
          announces: false
          reasons: [ { code: notOwner, message: no BGPAdvertisement for pool lan selects node node1 } ]
          warnings: []
          prefixes: []
          peers: []
        announced: { bgp: [], layer2: [] }
      sessions: []
    - node: node2
      speaker:
        options: { ignoreExcludeLb: false, lbClass: "", drainCordoned: false, balanced: false }
        members: [ node1, node2, node3 ]
        held: []
        interfaces: { node2: [], node1: [], node3: [] }
        reports:
          node2: { forwarding: failed, failingPorts: [], drainCordoned: false }
          node1: { forwarding: failed, failingPorts: [], drainCordoned: false }
          node3: { forwarding: failed, failingPorts: [], drainCordoned: false }
      configuration:
        since: 2026-12-26T10:56:35Z
        differs: []
        generations:
          IPAddressPool metallb-system/lan: "1"
          IPAddressPool metallb-system/six: "1"
          IPAddressPool metallb-system/routed: "1"
          L2Advertisement metallb-system/lan: "1"
          BGPPeer metallb-system/tor: "1"
          BGPAdvertisement metallb-system/routed: "1"
          BFDProfile metallb-system/slow: "1"
      verdict:
        layer2:
          node: node2
          announces: true
          reasons: [ { code: owner, message: first of 3 candidates for 192.168.10.200 } ]
          interfaces: all
          score: 0
        bgp:
          node: node2
          announces: false
          reasons: [ { code: notOwner, message: no BGPAdvertisement for pool lan selects node node2 } ]
          warnings: []
          prefixes: []
          peers: []
        announced: { bgp: [], layer2: [ 192.168.10.200 ] }
      sessions: []
    - node: node3
      speaker:
        options: { ignoreExcludeLb: false, lbClass: "", drainCordoned: false, balanced: false }
        members: [ node1, node2, node3 ]
        held: []
        interfaces: { node3: [], node1: [], node2: [] }
        reports:
          node3: { forwarding: failed, failingPorts: [], drainCordoned: false }
          node1: { forwarding: failed, failingPorts: [], drainCordoned: false }
          node2: { forwarding: failed, failingPorts: [], drainCordoned: false }
      configuration:
        since: 2026-12-26T10:56:35Z
        differs: []
        generations:
          IPAddressPool metallb-system/lan: "1"
          IPAddressPool metallb-system/six: "1"
          IPAddressPool metallb-system/routed: "1"
          L2Advertisement metallb-system/lan: "1"
          BGPPeer metallb-system/tor: "1"
          BGPAdvertisement metallb-system/routed: "1"
          BFDProfile metallb-system/slow: "1"
      verdict:
        layer2:
          node: node3
          announces: false
          reasons:
            - { code: notOwner, message: node node3 does not answer for the service }
            - { code: electionLost, message: node node2 comes first of 3 for 192.168.10.200 }
          interfaces: []
          score: 0
        bgp:
          node: node3
          announces: false
          reasons: [ { code: notOwner, message: no BGPAdvertisement for pool lan selects node node3 } ]
          warnings: []
          prefixes: []
          peers: []
        announced: { bgp: [], layer2: [] }
      sessions: []
  silent: []
isLive: true
probes:
  traced:
    - { via: 192.168.10.200, source: 192.168.10.11, address: 192.168.10.200, port: 80, protocol: TCP, count: 8, from: node1, through: node2, kind: node,
        fates: [
          { count: 2, end: passed, node: node2, to: { address: 10.244.3.2, port: 8080 } },
          { count: 6, end: passed, node: node2, to: { address: 10.244.1.2, port: 8080 } },
        ] }
    - { via: 192.168.10.200, source: 192.168.10.13, address: 192.168.10.200, port: 80, protocol: TCP, count: 8, from: node3, through: node2, kind: node,
        fates: [
          { count: 4, end: passed, node: node2, to: { address: 10.244.2.2, port: 8080 } },
          { count: 2, end: passed, node: node2, to: { address: 10.244.3.2, port: 8080 } },
          { count: 2, end: passed, node: node2, to: { address: 10.244.1.2, port: 8080 } },
        ] }
  answers:
    - node: node1
      neighbors:
        - ip: 192.168.10.200
          interface: eth0
          onLink: true
          answers: [ { mac: 02:00:00:00:00:12, node: node2 } ]
      requests: {}
      interfaces:
        - name: eth0
          mac: 02:00:00:00:00:11
          carrier: true
          mtu: 1500
          rpFilter: 0
          isForwarding: true
          dropsBroadcasts: false
          isDeaf: false
      clients: [ { client: 198.51.100.1, interface: eth0, isAccepted: true, back: eth0 } ]
      connections:
        - { address: 192.168.10.200, port: 80, to: address, isOpen: true }
        - { address: 10.96.0.11, port: 80, to: clusterIP, isOpen: true }
        - { address: 10.244.1.2, port: 8080, to: endpoint, on: node1, isOpen: true }
        - { address: 10.244.2.2, port: 8080, to: endpoint, on: node2, isOpen: true }
        - { address: 10.244.3.2, port: 8080, to: endpoint, on: node3, isOpen: true }
      tracked: { count: 149, most: 262144 }
    - node: node2
      neighbors: [ { ip: 192.168.10.200, interface: eth0, onLink: true, answers: [] } ]
      requests: { 192.168.10.200: 7 }
      interfaces:
        - name: eth0
          mac: 02:00:00:00:00:12
          carrier: true
          mtu: 1500
          rpFilter: 0
          isForwarding: true
          dropsBroadcasts: false
          isDeaf: false
      clients: [ { client: 198.51.100.1, interface: eth0, isAccepted: true, back: eth0 } ]
      connections:
        - { address: 192.168.10.200, port: 80, to: address, isOpen: true }
        - { address: 10.96.0.11, port: 80, to: clusterIP, isOpen: true }
        - { address: 10.244.1.2, port: 8080, to: endpoint, on: node1, isOpen: true }
        - { address: 10.244.2.2, port: 8080, to: endpoint, on: node2, isOpen: true }
        - { address: 10.244.3.2, port: 8080, to: endpoint, on: node3, isOpen: true }
      tracked: { count: 149, most: 262144 }
    - node: node3
      neighbors:
        - ip: 192.168.10.200
          interface: eth0
          onLink: true
          answers: [ { mac: 02:00:00:00:00:12, node: node2 } ]
      requests: {}
      interfaces:
        - name: eth0
          mac: 02:00:00:00:00:13
          carrier: true
          mtu: 1500
          rpFilter: 0
          isForwarding: true
          dropsBroadcasts: false
          isDeaf: false
      clients: [ { client: 198.51.100.1, interface: eth0, isAccepted: true, back: eth0 } ]
      connections:
        - { address: 192.168.10.200, port: 80, to: address, isOpen: true }
        - { address: 10.96.0.11, port: 80, to: clusterIP, isOpen: true }
        - { address: 10.244.1.2, port: 8080, to: endpoint, on: node1, isOpen: true }
        - { address: 10.244.2.2, port: 8080, to: endpoint, on: node2, isOpen: true }
        - { address: 10.244.3.2, port: 8080, to: endpoint, on: node3, isOpen: true }
      tracked: { count: 138, most: 262144 }
  attempts:
    - via: 192.168.10.200
      address: 192.168.10.200
      port: 80
      answer: accepted
      from: node1
      through: node2
  silent: []
states:
  - node: node1
    speaker:
      options: { ignoreExcludeLb: false, lbClass: "", drainCordoned: false, balanced: false }
      members: [ node1, node2, node3 ]
      held: []
      interfaces: { node1: [], node2: [], node3: [] }
      reports:
        node1: { forwarding: failed, failingPorts: [], drainCordoned: false }
        node2: { forwarding: failed, failingPorts: [], drainCordoned: false }
        node3: { forwarding: failed, failingPorts: [], drainCordoned: false }
    configuration: { since: 2026-12-26T10:56:35Z, differs: [] }
    bgp:
      neighbors:
        - name: tor
          address: 192.168.10.1
          port: 179
          localAsn: 64512
          remoteAs: 64513
          state: established
          upMs: 12959.468628999999
          localAddress: 192.168.10.11
          peerRouterId: 192.168.10.1
          holdMs: 9000
          keepaliveMs: 3000
          families: [ ipv4 ]
          establishedCount: 1
          sent: { open: 1, update: 2, notification: 0, keepalive: 5, route refresh: 0 }
          received: { open: 1, update: 1, notification: 0, keepalive: 5, route refresh: 0 }
          prefixesWanted: 2
          prefixesSent: 2
          prefixesReceived: 0
          bfd:
            profile:
              name: slow
              receiveIntervalMs: 1000
              transmitIntervalMs: 1000
              detectMultiplier: 5
              echoMode: false
              passiveMode: false
            state: up
            session:
              multihop: false
              remoteState: up
              diagnostic: 0
              remoteDiagnostic: 0
              discriminator: 3321313352
              remoteDiscriminator: 2479726383
              transmitIntervalMs: 1000
              detectionTimeMs: 5000
              echoIntervalMs: off
              controlInput: 15
              controlOutput: 14
              echoInput: 0
              echoOutput: 0
              upEvents: 1
              downEvents: 0
          config:
            myAsn: 64512
            remoteAs: 64513
            families: [ ipv4 ]
            holdMs: 9000
            keepaliveMs: 3000
            connectMs: 1000
            signed: md5
            passive: false
            ebgpMultiHop: false
            gracefulRestart: false
            bfdProfile: slow
          routes:
            - { prefix: 203.0.113.0/32, communities: [] }
            - { prefix: 203.0.113.1/32, communities: [] }
          prefixesTold: 2
  - node: node2
    speaker:
      options: { ignoreExcludeLb: false, lbClass: "", drainCordoned: false, balanced: false }
      members: [ node1, node2, node3 ]
      held: []
      interfaces: { node2: [], node1: [], node3: [] }
      reports:
        node2: { forwarding: failed, failingPorts: [], drainCordoned: false }
        node1: { forwarding: failed, failingPorts: [], drainCordoned: false }
        node3: { forwarding: failed, failingPorts: [], drainCordoned: false }
    configuration: { since: 2026-12-26T10:56:35Z, differs: [] }
    bgp:
      neighbors:
        - name: tor
          address: 192.168.10.1
          port: 179
          localAsn: 64512
          remoteAs: 64513
          state: established
          upMs: 13050.121967
          localAddress: 192.168.10.12
          peerRouterId: 192.168.10.1
          holdMs: 9000
          keepaliveMs: 3000
          families: [ ipv4 ]
          establishedCount: 1
          sent: { open: 1, update: 3, notification: 0, keepalive: 5, route refresh: 0 }
          received: { open: 1, update: 1, notification: 0, keepalive: 5, route refresh: 0 }
          prefixesWanted: 2
          prefixesSent: 2
          prefixesReceived: 0
          bfd:
            profile:
              name: slow
              receiveIntervalMs: 1000
              transmitIntervalMs: 1000
              detectMultiplier: 5
              echoMode: false
              passiveMode: false
            state: up
            session:
              multihop: false
              remoteState: up
              diagnostic: 0
              remoteDiagnostic: 0
              discriminator: 4140887767
              remoteDiscriminator: 212507052
              transmitIntervalMs: 1000
              detectionTimeMs: 5000
              echoIntervalMs: off
              controlInput: 15
              controlOutput: 14
              echoInput: 0
              echoOutput: 0
              upEvents: 1
              downEvents: 0
          config:
            myAsn: 64512
            remoteAs: 64513
            families: [ ipv4 ]
            holdMs: 9000
            keepaliveMs: 3000
            connectMs: 1000
            signed: md5
            passive: false
            ebgpMultiHop: false
            gracefulRestart: false
            bfdProfile: slow
          routes:
            - { prefix: 203.0.113.0/32, communities: [] }
            - { prefix: 203.0.113.1/32, communities: [] }
          prefixesTold: 2
  - node: node3
    speaker:
      options: { ignoreExcludeLb: false, lbClass: "", drainCordoned: false, balanced: false }
      members: [ node1, node2, node3 ]
      held: []
      interfaces: { node3: [], node1: [], node2: [] }
      reports:
        node3: { forwarding: failed, failingPorts: [], drainCordoned: false }
        node1: { forwarding: failed, failingPorts: [], drainCordoned: false }
        node2: { forwarding: failed, failingPorts: [], drainCordoned: false }
    configuration: { since: 2026-12-26T10:56:35Z, differs: [] }
    bgp:
      neighbors:
        - name: tor
          address: 192.168.10.1
          port: 179
          localAsn: 64512
          remoteAs: 64513
          state: established
          upMs: 12982.080738999999
          localAddress: 192.168.10.13
          peerRouterId: 192.168.10.1
          holdMs: 9000
          keepaliveMs: 3000
          families: [ ipv4 ]
          establishedCount: 1
          sent: { open: 1, update: 3, notification: 0, keepalive: 5, route refresh: 0 }
          received: { open: 1, update: 1, notification: 0, keepalive: 6, route refresh: 0 }
          prefixesWanted: 2
          prefixesSent: 2
          prefixesReceived: 0
          bfd:
            profile:
              name: slow
              receiveIntervalMs: 1000
              transmitIntervalMs: 1000
              detectMultiplier: 5
              echoMode: false
              passiveMode: false
            state: up
            session:
              multihop: false
              remoteState: up
              diagnostic: 0
              remoteDiagnostic: 0
              discriminator: 693454723
              remoteDiscriminator: 3302190078
              transmitIntervalMs: 1000
              detectionTimeMs: 5000
              echoIntervalMs: off
              controlInput: 15
              controlOutput: 14
              echoInput: 0
              echoOutput: 0
              upEvents: 1
              downEvents: 0
          config:
            myAsn: 64512
            remoteAs: 64513
            families: [ ipv4 ]
            holdMs: 9000
            keepaliveMs: 3000
            connectMs: 1000
            signed: md5
            passive: false
            ebgpMultiHop: false
            gracefulRestart: false
            bfdProfile: slow
          routes:
            - { prefix: 203.0.113.0/32, communities: [] }
            - { prefix: 203.0.113.1/32, communities: [] }
          prefixesTold: 2
