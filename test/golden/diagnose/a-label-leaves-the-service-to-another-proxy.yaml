# Recorded on a real cluster.

base: healthy-cluster
about: service default/foreign
cluster pods controller-55df4d44fc-node1 spec volumes kube-api-access-kgfkp: null
cluster pods controller-55df4d44fc-node1 spec volumes kube-api-access-4mbz5:
  name: kube-api-access-4mbz5
  projected:
    sources:
      - { serviceAccountToken: { expirationSeconds: 3607, path: token } }
      - { configMap: { name: kube-root-ca.crt, items: [ { key: ca.crt, path: ca.crt } ] } }
      - downwardAPI:
          items: [ { path: namespace, fieldRef: { apiVersion: v1, fieldPath: metadata.namespace } } ]
    defaultMode: 420
cluster pods controller-55df4d44fc-node1 spec containers controller volumeMounts kube-api-access-kgfkp: null
cluster pods controller-55df4d44fc-node1 spec containers controller volumeMounts kube-api-access-4mbz5:
  name: kube-api-access-4mbz5
  readOnly: true
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount
cluster pods controller-55df4d44fc-node1 status containerStatuses controller volumeMounts kube-api-access-kgfkp: null
cluster pods controller-55df4d44fc-node1 status containerStatuses controller volumeMounts kube-api-access-4mbz5:
  name: kube-api-access-4mbz5
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount
  readOnly: true
  recursiveReadOnly: Disabled
cluster pods controller-55df4d44fc-node2 spec volumes kube-api-access-6gqw2: null
cluster pods controller-55df4d44fc-node2 spec volumes kube-api-access-xfckw:
  name: kube-api-access-xfckw
  projected:
    sources:
      - { serviceAccountToken: { expirationSeconds: 3607, path: token } }
      - { configMap: { name: kube-root-ca.crt, items: [ { key: ca.crt, path: ca.crt } ] } }
      - downwardAPI:
          items: [ { path: namespace, fieldRef: { apiVersion: v1, fieldPath: metadata.namespace } } ]
    defaultMode: 420
cluster pods controller-55df4d44fc-node2 spec containers controller volumeMounts kube-api-access-6gqw2: null
cluster pods controller-55df4d44fc-node2 spec containers controller volumeMounts kube-api-access-xfckw:
  name: kube-api-access-xfckw
  readOnly: true
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount
cluster pods controller-55df4d44fc-node2 status containerStatuses controller volumeMounts kube-api-access-6gqw2: null
cluster pods controller-55df4d44fc-node2 status containerStatuses controller volumeMounts kube-api-access-xfckw:
  name: kube-api-access-xfckw
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount
  readOnly: true
  recursiveReadOnly: Disabled
cluster pods speaker-node1 spec volumes kube-api-access-vvmpg: null
cluster pods speaker-node1 spec volumes kube-api-access-6sgwm:
  name: kube-api-access-6sgwm
  projected:
    sources:
      - { serviceAccountToken: { expirationSeconds: 3607, path: token } }
      - { configMap: { name: kube-root-ca.crt, items: [ { key: ca.crt, path: ca.crt } ] } }
      - downwardAPI:
          items: [ { path: namespace, fieldRef: { apiVersion: v1, fieldPath: metadata.namespace } } ]
    defaultMode: 420
cluster pods speaker-node1 spec containers speaker volumeMounts kube-api-access-vvmpg: null
cluster pods speaker-node1 spec containers speaker volumeMounts kube-api-access-6sgwm:
  name: kube-api-access-6sgwm
  readOnly: true
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount
cluster pods speaker-node1 status containerStatuses speaker volumeMounts kube-api-access-vvmpg: null
cluster pods speaker-node1 status containerStatuses speaker volumeMounts kube-api-access-6sgwm:
  name: kube-api-access-6sgwm
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount
  readOnly: true
  recursiveReadOnly: Disabled
cluster pods speaker-node2 spec volumes kube-api-access-62wrf: null
cluster pods speaker-node2 spec volumes kube-api-access-xcg6m:
  name: kube-api-access-xcg6m
  projected:
    sources:
      - { serviceAccountToken: { expirationSeconds: 3607, path: token } }
      - { configMap: { name: kube-root-ca.crt, items: [ { key: ca.crt, path: ca.crt } ] } }
      - downwardAPI:
          items: [ { path: namespace, fieldRef: { apiVersion: v1, fieldPath: metadata.namespace } } ]
    defaultMode: 420
cluster pods speaker-node2 spec containers speaker volumeMounts kube-api-access-62wrf: null
cluster pods speaker-node2 spec containers speaker volumeMounts kube-api-access-xcg6m:
  name: kube-api-access-xcg6m
  readOnly: true
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount
cluster pods speaker-node2 status containerStatuses speaker volumeMounts kube-api-access-62wrf: null
cluster pods speaker-node2 status containerStatuses speaker volumeMounts kube-api-access-xcg6m:
  name: kube-api-access-xcg6m
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount
  readOnly: true
  recursiveReadOnly: Disabled
cluster pods speaker-node3 spec volumes kube-api-access-jmvlp: null
cluster pods speaker-node3 spec volumes kube-api-access-4r8b2:
  name: kube-api-access-4r8b2
  projected:
    sources:
      - { serviceAccountToken: { expirationSeconds: 3607, path: token } }
      - { configMap: { name: kube-root-ca.crt, items: [ { key: ca.crt, path: ca.crt } ] } }
      - downwardAPI:
          items: [ { path: namespace, fieldRef: { apiVersion: v1, fieldPath: metadata.namespace } } ]
    defaultMode: 420
cluster pods speaker-node3 spec containers speaker volumeMounts kube-api-access-jmvlp: null
cluster pods speaker-node3 spec containers speaker volumeMounts kube-api-access-4r8b2:
  name: kube-api-access-4r8b2
  readOnly: true
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount
cluster pods speaker-node3 status containerStatuses speaker volumeMounts kube-api-access-jmvlp: null
cluster pods speaker-node3 status containerStatuses speaker volumeMounts kube-api-access-4r8b2:
  name: kube-api-access-4r8b2
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount
  readOnly: true
  recursiveReadOnly: Disabled
cluster snapshot pools lan status assignedIPv4: 3
cluster snapshot pools lan status availableIPv4: 28
cluster snapshot bfdProfiles slow metadata generation: 3
cluster services near spec ports: [ { protocol: TCP, port: 80, targetPort: 8080, nodePort: 30749 } ]
cluster services near spec clusterIP: 10.96.129.178
cluster services near spec clusterIPs: [ 10.96.129.178 ]
cluster services near spec healthCheckNodePort: 30864
cluster services routed spec ports: [ { protocol: TCP, port: 80, targetPort: 8080, nodePort: 30853 } ]
cluster services routed spec clusterIP: 10.96.99.202
cluster services routed spec clusterIPs: [ 10.96.99.202 ]
cluster services routed-near spec ports: [ { protocol: TCP, port: 80, targetPort: 8080, nodePort: 31593 } ]
cluster services routed-near spec clusterIP: 10.96.177.1
cluster services routed-near spec clusterIPs: [ 10.96.177.1 ]
cluster services routed-near spec healthCheckNodePort: 31783
cluster services six spec ports: [ { protocol: TCP, port: 80, targetPort: 8080, nodePort: 32521 } ]
cluster services six spec clusterIP: fd00:10:96::31e6
cluster services six spec clusterIPs: [ fd00:10:96::31e6 ]
cluster services web spec ports: [ { protocol: TCP, port: 80, targetPort: 8080, nodePort: 32466 } ]
cluster services web spec clusterIP: 10.96.116.107
cluster services web spec clusterIPs: [ 10.96.116.107 ]
cluster services metallb-webhook-service spec clusterIP: 10.96.4.113
cluster services metallb-webhook-service spec clusterIPs: [ 10.96.4.113 ]
cluster services foreign:
  metadata:
    name: foreign
    namespace: default
    labels: { service.kubernetes.io/service-proxy-name: other }
    annotations:
      controller.metallb.io/last-ips: default/foreign=192.168.10.202
      metallb.io/ip-allocated-from-pool: lan
  spec:
    ports: [ { protocol: TCP, port: 80, targetPort: 8080, nodePort: 32043 } ]
    selector: { app: web }
    clusterIP: 10.96.249.183
    clusterIPs: [ 10.96.249.183 ]
    type: LoadBalancer
    sessionAffinity: None
    externalTrafficPolicy: Cluster
    ipFamilies: [ IPv4 ]
    ipFamilyPolicy: SingleStack
    allocateLoadBalancerNodePorts: true
    internalTrafficPolicy: Cluster
  status:
    loadBalancer: { ingress: [ { ip: 192.168.10.202, ipMode: VIP } ] }
    conditions:
      - type: metallb.io/AddressAllocated
        status: "True"
        reason: Allocated
        message: holds 192.168.10.202 from pool lan
  apiVersion: v1
  kind: Service
cluster endpointSlices near-ipv4 metadata annotations endpoints.kubernetes.io/last-change-trigger-time: 2026-12-29T10:10:22Z
cluster endpointSlices near-ipv4 endpoints:
  - addresses: [ 10.244.3.2 ]
    conditions: { ready: true, serving: true, terminating: false }
    targetRef: { kind: Pod, namespace: default, name: web-node3 }
    nodeName: node3
  - addresses: [ 10.244.1.3 ]
    conditions: { ready: true, serving: true, terminating: false }
    targetRef: { kind: Pod, namespace: default, name: web-node1 }
    nodeName: node1
  - addresses: [ 10.244.2.3 ]
    conditions: { ready: true, serving: true, terminating: false }
    targetRef: { kind: Pod, namespace: default, name: web-node2 }
    nodeName: node2
cluster endpointSlices routed-near-ipv4 metadata annotations endpoints.kubernetes.io/last-change-trigger-time: 2026-12-29T10:10:22Z
cluster endpointSlices routed-near-ipv4 endpoints:
  - addresses: [ 10.244.3.2 ]
    conditions: { ready: true, serving: true, terminating: false }
    targetRef: { kind: Pod, namespace: default, name: web-node3 }
    nodeName: node3
  - addresses: [ 10.244.1.3 ]
    conditions: { ready: true, serving: true, terminating: false }
    targetRef: { kind: Pod, namespace: default, name: web-node1 }
    nodeName: node1
  - addresses: [ 10.244.2.3 ]
    conditions: { ready: true, serving: true, terminating: false }
    targetRef: { kind: Pod, namespace: default, name: web-node2 }
    nodeName: node2
cluster endpointSlices routed-ipv4 metadata annotations endpoints.kubernetes.io/last-change-trigger-time: 2026-12-29T10:10:22Z
cluster endpointSlices routed-ipv4 endpoints:
  - addresses: [ 10.244.3.2 ]
    conditions: { ready: true, serving: true, terminating: false }
    targetRef: { kind: Pod, namespace: default, name: web-node3 }
    nodeName: node3
  - addresses: [ 10.244.1.3 ]
    conditions: { ready: true, serving: true, terminating: false }
    targetRef: { kind: Pod, namespace: default, name: web-node1 }
    nodeName: node1
  - addresses: [ 10.244.2.3 ]
    conditions: { ready: true, serving: true, terminating: false }
    targetRef: { kind: Pod, namespace: default, name: web-node2 }
    nodeName: node2
cluster endpointSlices six-ipv6 metadata annotations endpoints.kubernetes.io/last-change-trigger-time: 2026-12-29T10:10:22Z
cluster endpointSlices six-ipv6 endpoints:
  - addresses: [ fd00:10:244:3::2 ]
    conditions: { ready: true, serving: true, terminating: false }
    targetRef: { kind: Pod, namespace: default, name: web-node3 }
    nodeName: node3
  - addresses: [ fd00:10:244:1::3 ]
    conditions: { ready: true, serving: true, terminating: false }
    targetRef: { kind: Pod, namespace: default, name: web-node1 }
    nodeName: node1
  - addresses: [ fd00:10:244:2::3 ]
    conditions: { ready: true, serving: true, terminating: false }
    targetRef: { kind: Pod, namespace: default, name: web-node2 }
    nodeName: node2
cluster endpointSlices web-ipv4 metadata annotations endpoints.kubernetes.io/last-change-trigger-time: 2026-12-29T10:10:22Z
cluster endpointSlices web-ipv4 endpoints:
  - addresses: [ 10.244.3.2 ]
    conditions: { ready: true, serving: true, terminating: false }
    targetRef: { kind: Pod, namespace: default, name: web-node3 }
    nodeName: node3
  - addresses: [ 10.244.1.3 ]
    conditions: { ready: true, serving: true, terminating: false }
    targetRef: { kind: Pod, namespace: default, name: web-node1 }
    nodeName: node1
  - addresses: [ 10.244.2.3 ]
    conditions: { ready: true, serving: true, terminating: false }
    targetRef: { kind: Pod, namespace: default, name: web-node2 }
    nodeName: node2
cluster endpointSlices metallb-webhook-service-ipv4 metadata annotations endpoints.kubernetes.io/last-change-trigger-time: 2026-12-29T10:10:09Z
cluster endpointSlices metallb-webhook-service-ipv4 endpoints:
  - addresses: [ 10.244.1.2 ]
    conditions: { ready: true, serving: true, terminating: false }
    targetRef: { kind: Pod, namespace: metallb-system, name: controller-55df4d44fc-node1 }
    nodeName: node1
  - addresses: [ 10.244.2.2 ]
    conditions: { ready: true, serving: true, terminating: false }
    targetRef: { kind: Pod, namespace: metallb-system, name: controller-55df4d44fc-node2 }
    nodeName: node2
cluster endpointSlices foreign-ipv4:
  metadata:
    name: foreign-ipv4
    namespace: default
    generation: 1
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: foreign
      service.kubernetes.io/service-proxy-name: other
    annotations: { endpoints.kubernetes.io/last-change-trigger-time: 2026-12-29T10:15:34Z }
  addressType: IPv4
  endpoints:
    - addresses: [ 10.244.2.3 ]
      conditions: { ready: true, serving: true, terminating: false }
      targetRef: { kind: Pod, namespace: default, name: web-node2 }
      nodeName: node2
    - addresses: [ 10.244.3.2 ]
      conditions: { ready: true, serving: true, terminating: false }
      targetRef: { kind: Pod, namespace: default, name: web-node3 }
      nodeName: node3
    - addresses: [ 10.244.1.3 ]
      conditions: { ready: true, serving: true, terminating: false }
      targetRef: { kind: Pod, namespace: default, name: web-node1 }
      nodeName: node1
  ports: [ { name: "", protocol: TCP, port: 8080 } ]
  apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
cluster l2Statuses l2-foreign-node3:
  apiVersion: metallb.io/v1beta1
  kind: ServiceL2Status
  metadata:
    generation: 1
    labels:
      metallb.io/node: node3
      metallb.io/service-name: foreign
      metallb.io/service-namespace: default
    name: l2-foreign-node3
    namespace: metallb-system
  spec: {}
  status: { node: node3, serviceName: foreign, serviceNamespace: default }
cluster backends web-node2 spec volumes kube-api-access-jdrjd: null
cluster backends web-node2 spec volumes kube-api-access-sgx7f:
  name: kube-api-access-sgx7f
  projected:
    sources:
      - { serviceAccountToken: { expirationSeconds: 3607, path: token } }
      - { configMap: { name: kube-root-ca.crt, items: [ { key: ca.crt, path: ca.crt } ] } }
      - downwardAPI:
          items: [ { path: namespace, fieldRef: { apiVersion: v1, fieldPath: metadata.namespace } } ]
    defaultMode: 420
cluster backends web-node2 spec containers web volumeMounts kube-api-access-jdrjd: null
cluster backends web-node2 spec containers web volumeMounts kube-api-access-sgx7f:
  name: kube-api-access-sgx7f
  readOnly: true
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount
cluster backends web-node2 status containerStatuses web volumeMounts kube-api-access-jdrjd: null
cluster backends web-node2 status containerStatuses web volumeMounts kube-api-access-sgx7f:
  name: kube-api-access-sgx7f
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount
  readOnly: true
  recursiveReadOnly: Disabled
cluster backends web-node1 spec volumes kube-api-access-9lxdn: null
cluster backends web-node1 spec volumes kube-api-access-gzslt:
  name: kube-api-access-gzslt
  projected:
    sources:
      - { serviceAccountToken: { expirationSeconds: 3607, path: token } }
      - { configMap: { name: kube-root-ca.crt, items: [ { key: ca.crt, path: ca.crt } ] } }
      - downwardAPI:
          items: [ { path: namespace, fieldRef: { apiVersion: v1, fieldPath: metadata.namespace } } ]
    defaultMode: 420
cluster backends web-node1 spec containers web volumeMounts kube-api-access-9lxdn: null
cluster backends web-node1 spec containers web volumeMounts kube-api-access-gzslt:
  name: kube-api-access-gzslt
  readOnly: true
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount
cluster backends web-node1 status containerStatuses web volumeMounts kube-api-access-9lxdn: null
cluster backends web-node1 status containerStatuses web volumeMounts kube-api-access-gzslt:
  name: kube-api-access-gzslt
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount
  readOnly: true
  recursiveReadOnly: Disabled
cluster backends web-node3 spec volumes kube-api-access-b9stv: null
cluster backends web-node3 spec volumes kube-api-access-q7v6v:
  name: kube-api-access-q7v6v
  projected:
    sources:
      - { serviceAccountToken: { expirationSeconds: 3607, path: token } }
      - { configMap: { name: kube-root-ca.crt, items: [ { key: ca.crt, path: ca.crt } ] } }
      - downwardAPI:
          items: [ { path: namespace, fieldRef: { apiVersion: v1, fieldPath: metadata.namespace } } ]
    defaultMode: 420
cluster backends web-node3 spec containers web volumeMounts kube-api-access-b9stv: null
cluster backends web-node3 spec containers web volumeMounts kube-api-access-q7v6v:
  name: kube-api-access-q7v6v
  readOnly: true
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount
cluster backends web-node3 status containerStatuses web volumeMounts kube-api-access-b9stv: null
cluster backends web-node3 status containerStatuses web volumeMounts kube-api-access-q7v6v:
  name: kube-api-access-q7v6v
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount
  readOnly: true
  recursiveReadOnly: Disabled
answers views node1 configuration since: 2026-12-29T10:14:14Z
answers views node1 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  L2Advertisement metallb-system/lan: "1"
  BGPPeer metallb-system/tor: "1"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "3"
answers views node1 verdict layer2 reasons:
  - { code: notOwner, message: node node1 does not answer for the service }
  - { code: electionLost, message: node node3 comes first of 3 for 192.168.10.202 }
answers views node2 configuration since: 2026-12-29T10:14:14Z
answers views node2 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  L2Advertisement metallb-system/lan: "1"
  BGPPeer metallb-system/tor: "1"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "3"
answers views node2 verdict layer2 announces: false
answers views node2 verdict layer2 reasons:
  - { code: notOwner, message: node node2 does not answer for the service }
  - { code: electionLost, message: node node3 comes first of 3 for 192.168.10.202 }
answers views node2 verdict layer2 interfaces: []
answers views node2 verdict announced layer2: []
answers views node3 configuration since: 2026-12-29T10:14:14Z
answers views node3 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  L2Advertisement metallb-system/lan: "1"
  BGPPeer metallb-system/tor: "1"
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
    why: no answer
    isRefused: false
  - address: 10.96.249.183
    port: 80
    to: clusterIP
    isOpen: false
    why: no answer
    isRefused: false
  - address: 10.244.2.3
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
  - address: 10.244.1.3
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: cni0
probes answers node1 tracked count: 560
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
    why: no answer
    isRefused: false
  - address: 10.96.249.183
    port: 80
    to: clusterIP
    isOpen: false
    why: no answer
    isRefused: false
  - address: 10.244.2.3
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
  - address: 10.244.1.3
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: eth0
    gateway: 192.168.10.11
probes answers node2 tracked count: 339
probes answers node3 neighbors: [ { ip: 192.168.10.202, interface: eth0, onLink: true, answers: [] } ]
probes answers node3 requests 192.168.10.202: 9
probes answers node3 connections:
  - address: 192.168.10.202
    port: 80
    to: address
    isOpen: false
    why: no answer
    isRefused: false
  - address: 10.96.249.183
    port: 80
    to: clusterIP
    isOpen: false
    why: no answer
    isRefused: false
  - address: 10.244.2.3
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
  - address: 10.244.1.3
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: eth0
    gateway: 192.168.10.11
probes answers node3 tracked count: 291
probes attempts:
  - via: 192.168.10.202
    address: 192.168.10.202
    port: 80
    answer: none
    from: node1
    through: node3
  - via: 192.168.10.202
    address: 192.168.10.202
    port: 80
    answer: none
    from: node2
    through: node3
probes traced:
  - via: 192.168.10.202
    source: 192.168.10.11
    address: 192.168.10.202
    port: 80
    protocol: TCP
    count: 48
    from: node1
    through: node3
    kind: node
    fates: [ { count: 48, end: untranslated, node: node3, isInferred: true } ]
  - via: 192.168.10.202
    source: 192.168.10.12
    address: 192.168.10.202
    port: 80
    protocol: TCP
    count: 48
    from: node2
    through: node3
    kind: node
    fates: [ { count: 48, end: untranslated, node: node3, isInferred: true } ]
probes roundTrips node2: null
probes roundTrips node3:
  node: node3
  host: 192.168.10.1
  address: 192.168.10.202
  arrivedOn: node3
  answersNode: true
probes requests:
  node1:
    - { ip: 192.168.10.202, mac: 02:00:00:00:00:13, arrivedOn: eth0, isAnswered: false }
    - { ip: 192.168.10.202, mac: 02:00:00:00:00:12, arrivedOn: eth0, isAnswered: false }
  node2:
    - { ip: 192.168.10.202, mac: 02:00:00:00:00:11, arrivedOn: eth0, isAnswered: false }
    - { ip: 192.168.10.202, mac: 02:00:00:00:00:13, arrivedOn: eth0, isAnswered: false }
  node3:
    - { ip: 192.168.10.202, mac: 02:00:00:00:00:11, arrivedOn: eth0, isAnswered: true }
    - { ip: 192.168.10.202, mac: 02:00:00:00:00:12, arrivedOn: eth0, isAnswered: true }
probes arrived: { 192.168.10.202: 6 }
