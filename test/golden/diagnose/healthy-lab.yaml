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
        annotations: {}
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
        annotations:
          metallb.io/host-addresses: '{"gateways":["192.168.10.1","fd00:192:168:10::1"],"addresses":["10.244.1.1","10.254.0.11","192.168.10.11","fd00:10:244:1::1","fd00:192:168:10::11"]}'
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
        annotations:
          metallb.io/host-addresses: '{"gateways":["192.168.10.1","fd00:192:168:10::1"],"addresses":["10.244.2.1","10.254.0.12","192.168.10.12","fd00:10:244:2::1","fd00:192:168:10::12"]}'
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
        annotations:
          metallb.io/host-addresses: '{"gateways":["192.168.10.1","fd00:192:168:10::1"],"addresses":["10.244.3.1","10.254.0.13","192.168.10.13","fd00:10:244:3::1","fd00:192:168:10::13"]}'
        generation: 1
      status:
        result: Valid
        errorSummary: ""
        conditions: [ { type: configReconcilerValid, status: "True", reason: Reconciled, message: "" } ]
  dhcpLeases: []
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
        annotations:
          metallb.io/ip-allocated-from-pool: lan
          controller.metallb.io/last-ips: default/near=192.168.10.201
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
        annotations:
          metallb.io/address-pool: routed
          metallb.io/ip-allocated-from-pool: routed
          controller.metallb.io/last-ips: default/routed=203.0.113.0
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
        annotations:
          metallb.io/address-pool: routed
          metallb.io/ip-allocated-from-pool: routed
          controller.metallb.io/last-ips: default/routed-near=203.0.113.1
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
        annotations:
          metallb.io/address-pool: six
          metallb.io/ip-allocated-from-pool: six
          controller.metallb.io/last-ips: default/six=fd00:192:168:10::200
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
        annotations:
          metallb.io/ip-allocated-from-pool: lan
          controller.metallb.io/last-ips: default/web=192.168.10.200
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
        name: near-ipv4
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
        name: routed-ipv4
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
        name: routed-near-ipv4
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
        name: six-ipv6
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
        name: web-ipv4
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
        name: metallb-webhook-service-ipv4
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
        name: l2-six-node2
        namespace: metallb-system
        labels:
          metallb.io/node: node2
          metallb.io/service-name: six
          metallb.io/service-namespace: default
        generation: 1
      spec: {}
      status: { node: node2, serviceName: six, serviceNamespace: default }
    - apiVersion: metallb.io/v1beta1
      kind: ServiceL2Status
      metadata:
        name: l2-near-node3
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
        name: l2-web-node2
        namespace: metallb-system
        labels:
          metallb.io/node: node2
          metallb.io/service-name: web
          metallb.io/service-namespace: default
        generation: 1
      spec: {}
      status: { node: node2, serviceName: web, serviceNamespace: default }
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
    web-1: { ports: [ { containerPort: 8080 } ], policies: [] }
    web-2: { ports: [ { containerPort: 8080 } ], policies: [] }
    web-3: { ports: [ { containerPort: 8080 } ], policies: [] }
answers:
  views:
    - node: node1
      speaker:
        options: { ignoreExcludeLb: false, lbClass: "", drainCordoned: false, balanced: false }
        members: [ node1, node2, node3 ]
        held: []
        interfaces: { node1: [], node2: [], node3: [] }
        reports:
          node1:
            forwarding: failed
            failingPorts: []
            drainCordoned: false
            subnets:
              - 10.244.1.0/24
              - 10.254.0.0/24
              - 192.168.10.0/24
              - fd00:10:244:1::/64
              - fd00:192:168:10::/64
          node2:
            forwarding: failed
            failingPorts: []
            drainCordoned: false
            subnets: [ 10.254.0.0/24, 192.168.10.0/24, fd00:192:168:10::/64 ]
          node3:
            forwarding: failed
            failingPorts: []
            drainCordoned: false
            subnets:
              - 10.244.3.0/24
              - 10.254.0.0/24
              - 192.168.10.0/24
              - fd00:10:244:3::/64
              - fd00:192:168:10::/64
      configuration:
        since: 2026-12-29T09:59:15Z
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
          node2:
            forwarding: failed
            failingPorts: []
            drainCordoned: false
            subnets: [ 10.254.0.0/24, 192.168.10.0/24, fd00:192:168:10::/64 ]
          node1:
            forwarding: failed
            failingPorts: []
            drainCordoned: false
            subnets:
              - 10.244.1.0/24
              - 10.254.0.0/24
              - 192.168.10.0/24
              - fd00:10:244:1::/64
              - fd00:192:168:10::/64
          node3:
            forwarding: failed
            failingPorts: []
            drainCordoned: false
            subnets:
              - 10.244.3.0/24
              - 10.254.0.0/24
              - 192.168.10.0/24
              - fd00:10:244:3::/64
              - fd00:192:168:10::/64
      configuration:
        since: 2026-12-29T09:59:15Z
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
        interfaces: { node3: [], node2: [], node1: [] }
        reports:
          node3:
            forwarding: failed
            failingPorts: []
            drainCordoned: false
            subnets:
              - 10.244.3.0/24
              - 10.254.0.0/24
              - 192.168.10.0/24
              - fd00:10:244:3::/64
              - fd00:192:168:10::/64
          node2:
            forwarding: failed
            failingPorts: []
            drainCordoned: false
            subnets: [ 10.254.0.0/24, 192.168.10.0/24, fd00:192:168:10::/64 ]
          node1:
            forwarding: failed
            failingPorts: []
            drainCordoned: false
            subnets:
              - 10.244.1.0/24
              - 10.254.0.0/24
              - 192.168.10.0/24
              - fd00:10:244:1::/64
              - fd00:192:168:10::/64
      configuration:
        since: 2026-12-29T09:59:15Z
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
      connections: []
      reach:
        - to: default
          address: 198.51.100.1
          interface: eth0
          gateway: 192.168.10.1
          gatewayAnswersPing: true
        - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
      proxyProblem:
        why: "kube-proxy's health port does not answer: connect ECONNREFUSED 127.0.0.1:10256"
        isAbsent: true
      tracked: { count: 25, most: 262144 }
    - node: node2
      neighbors: [ { ip: 192.168.10.200, interface: eth0, onLink: true, answers: [] } ]
      requests: { 192.168.10.200: 6 }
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
      reach:
        - to: default
          address: 198.51.100.1
          interface: eth0
          gateway: 192.168.10.1
          gatewayAnswersPing: true
        - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
      proxyProblem:
        why: "kube-proxy's health port does not answer: connect ECONNREFUSED 127.0.0.1:10256"
        isAbsent: true
      tracked: { count: 36, most: 262144 }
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
      connections: []
      reach:
        - to: default
          address: 198.51.100.1
          interface: eth0
          gateway: 192.168.10.1
          gatewayAnswersPing: true
        - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
      proxyProblem:
        why: "kube-proxy's health port does not answer: connect ECONNREFUSED 127.0.0.1:10256"
        isAbsent: true
      tracked: { count: 26, most: 262144 }
  silent: []
  unfinished: []
  attempts:
    - via: 192.168.10.200
      address: 192.168.10.200
      port: 80
      answer: accepted
      from: node1
      through: node2
    - via: 192.168.10.200
      address: 192.168.10.200
      port: 80
      answer: accepted
      from: node3
      through: node2
  viaRouters: []
  traced:
    - via: 192.168.10.200
      source: 192.168.10.11
      address: 192.168.10.200
      port: 80
      protocol: TCP
      count: 8
      from: node1
      through: node2
      kind: node
      fates:
        - { count: 4, end: passed, node: node2, to: { address: 10.244.3.2, port: 8080 } }
        - { count: 4, end: passed, node: node2, to: { address: 10.244.2.2, port: 8080 } }
    - via: 192.168.10.200
      source: 192.168.10.13
      address: 192.168.10.200
      port: 80
      protocol: TCP
      count: 8
      from: node3
      through: node2
      kind: node
      fates:
        - { count: 4, end: passed, node: node2, to: { address: 10.244.2.2, port: 8080 } }
        - { count: 3, end: passed, node: node2, to: { address: 10.244.1.2, port: 8080 } }
        - { count: 1, end: passed, node: node2, to: { address: 10.244.3.2, port: 8080 } }
    - source: 192.168.10.1
      address: 192.168.10.200
      port: 80
      protocol: TCP
      count: 8
      from: node2
      through: node2
      kind: gateway
      fates:
        - count: 2
          end: passed
          node: node2
          interface: eth0
          to: { address: 10.244.3.2, port: 8080 }
          nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
          abort: { node: node2, isForwarded: true }
        - count: 4
          end: passed
          node: node2
          interface: eth0
          to: { address: 10.244.1.2, port: 8080 }
          nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
          abort: { node: node2, isForwarded: true }
        - count: 2
          end: passed
          node: node2
          interface: eth0
          to: { address: 10.244.2.2, port: 8080 }
          nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
          abort: { node: node2, isForwarded: true }
    - source: 192.168.10.11
      address: 192.168.10.200
      port: 80
      protocol: TCP
      count: 8
      from: node2
      through: node2
      kind: comparison
      fates:
        - count: 5
          end: passed
          node: node2
          interface: eth0
          to: { address: 10.244.2.2, port: 8080 }
          nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
          abort: { node: node2, isForwarded: true }
        - count: 2
          end: passed
          node: node2
          interface: eth0
          to: { address: 10.244.1.2, port: 8080 }
          nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
          abort: { node: node2, isForwarded: true }
        - count: 1
          end: passed
          node: node2
          interface: eth0
          to: { address: 10.244.3.2, port: 8080 }
          nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
          abort: { node: node2, isForwarded: true }
  unresolved: []
  bypassed: []
  duplicates: []
  roundTrips:
    - node: node2
      host: 192.168.10.1
      address: 192.168.10.200
      arrivedOn: node2
      answersNode: true
  gatewayTrips: []
  withoutProxy: []
states: []
