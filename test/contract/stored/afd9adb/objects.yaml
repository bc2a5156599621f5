apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  creationTimestamp: '2027-01-05T11:22:20Z'
  generation: 1
  name: lan
  namespace: metallb-system
  resourceVersion: '103'
  uid: 66e1432b-4597-4928-9a03-4d6ca8a3a1b4
spec:
  addresses:
    - 192.168.10.200-192.168.10.209
  autoAssign: true
  avoidBuggyIPs: false
status:
  assignedIPv4: 2
  assignedIPv6: 0
  availableIPv4: 8
  availableIPv6: 0
---
apiVersion: metallb.io/v1beta1
kind: L2Advertisement
metadata:
  creationTimestamp: '2027-01-05T11:22:20Z'
  generation: 1
  name: lan
  namespace: metallb-system
  resourceVersion: '61'
  uid: 2e455b99-66a6-4307-91dc-d13e6ae46f72
---
apiVersion: metallb.io/v1beta2
kind: BGPPeer
metadata:
  creationTimestamp: '2027-01-05T11:22:20Z'
  generation: 1
  name: router
  namespace: metallb-system
  resourceVersion: '63'
  uid: f6815b4c-db5a-4591-bfb1-e26e8314fca7
spec:
  disableMP: false
  dualStackAddressFamily: false
  myASN: 64512
  passwordSecret:
    name: bgp-password
    namespace: metallb-system
  peerASN: 64513
  peerAddress: 192.168.10.1
  peerPort: 179
---
apiVersion: v1
data:
  password: ZXhhbXBsZQ==
kind: Secret
metadata:
  creationTimestamp: '2027-01-05T11:22:20Z'
  name: bgp-password
  namespace: metallb-system
  resourceVersion: '62'
  uid: 610833a0-b945-47c4-bf84-91db9758c89e
type: kubernetes.io/basic-auth
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    metallb.io/allow-shared-ip: one
    metallb.io/ip-allocated-from-pool: lan
  creationTimestamp: '2027-01-05T11:22:21Z'
  name: shared-a
  namespace: default
  resourceVersion: '85'
  uid: 4d6b4192-c647-4bd1-814b-a38260902a51
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.96.0.13
  clusterIPs:
    - 10.96.0.13
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
    - IPv4
  ipFamilyPolicy: SingleStack
  ports:
    - nodePort: 30002
      port: 81
      protocol: TCP
      targetPort: 8080
  selector:
    app: web
  sessionAffinity: None
  type: LoadBalancer
status:
  conditions:
    - lastTransitionTime: '2027-01-05T11:22:21Z'
      message: holds 192.168.10.202 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
  loadBalancer:
    ingress:
      - ip: 192.168.10.202
        ipMode: VIP
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    metallb.io/allow-shared-ip: one
    metallb.io/ip-allocated-from-pool: lan
  creationTimestamp: '2027-01-05T11:22:21Z'
  name: shared-b
  namespace: default
  resourceVersion: '92'
  uid: edad0d30-75f3-4a31-a352-020eef9a4194
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.96.0.14
  clusterIPs:
    - 10.96.0.14
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
    - IPv4
  ipFamilyPolicy: SingleStack
  ports:
    - nodePort: 30003
      port: 82
      protocol: TCP
      targetPort: 8080
  selector:
    app: web
  sessionAffinity: None
  type: LoadBalancer
status:
  conditions:
    - lastTransitionTime: '2027-01-05T11:22:21Z'
      message: holds 192.168.10.202 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
  loadBalancer:
    ingress:
      - ip: 192.168.10.202
        ipMode: VIP
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    metallb.io/ip-allocated-from-pool: lan
  creationTimestamp: '2027-01-05T11:22:20Z'
  name: web
  namespace: default
  resourceVersion: '78'
  uid: 5ba6d2fe-fa4c-4938-9a66-4e8ee7394685
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.96.0.12
  clusterIPs:
    - 10.96.0.12
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
    - IPv4
  ipFamilyPolicy: SingleStack
  ports:
    - nodePort: 30001
      port: 80
      protocol: TCP
      targetPort: 8080
  selector:
    app: web
  sessionAffinity: None
  type: LoadBalancer
status:
  conditions:
    - lastTransitionTime: '2027-01-05T11:22:20Z'
      message: holds 192.168.10.201 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
  loadBalancer:
    ingress:
      - ip: 192.168.10.201
        ipMode: VIP
---
apiVersion: metallb.io/v1beta1
kind: ConfigurationState
metadata:
  creationTimestamp: '2027-01-05T11:22:19Z'
  generation: 1
  labels:
    metallb.io/component-type: controller
  managedFields:
    - apiVersion: metallb.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:metallb.io/component-type: {}
          f:ownerReferences:
            k:{"uid":"57179b4e-df56-4a24-9833-d25b7d31039c"}:
              '.': {}
              f:apiVersion: {}
              f:kind: {}
              f:name: {}
              f:uid: {}
      manager: metallb-controller
      operation: Update
      time: '2027-01-05T11:22:19Z'
    - apiVersion: metallb.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"poolReconcilerValid"}:
              '.': {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:errorSummary: {}
          f:result: {}
      manager: metallb-controller
      operation: Update
      subresource: status
      time: '2027-01-05T11:22:19Z'
  name: controller
  namespace: metallb-system
  ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: controller-0
      uid: 57179b4e-df56-4a24-9833-d25b7d31039c
  resourceVersion: '52'
  uid: e2e1f8cc-742b-45e6-a8a9-97962367a6eb
status:
  conditions:
    - lastTransitionTime: '2027-01-05T11:22:19Z'
      message: ''
      reason: Reconciled
      status: 'True'
      type: poolReconcilerValid
  errorSummary: ''
  result: Valid
---
apiVersion: metallb.io/v1beta1
kind: ConfigurationState
metadata:
  creationTimestamp: '2027-01-05T11:22:20Z'
  generation: 1
  labels:
    metallb.io/component-type: speaker
    metallb.io/node-name: node1
  managedFields:
    - apiVersion: metallb.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:metallb.io/component-type: {}
            f:metallb.io/node-name: {}
          f:ownerReferences:
            k:{"uid":"79c22b43-9ad9-4d97-a836-40bb06be8a16"}:
              '.': {}
              f:apiVersion: {}
              f:kind: {}
              f:name: {}
              f:uid: {}
      manager: metallb-speaker
      operation: Update
      time: '2027-01-05T11:22:20Z'
    - apiVersion: metallb.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"configReconcilerValid"}:
              '.': {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:errorSummary: {}
          f:result: {}
      manager: metallb-speaker
      operation: Update
      subresource: status
      time: '2027-01-05T11:22:20Z'
  name: speaker-node1
  namespace: metallb-system
  ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: speaker-node1
      uid: 79c22b43-9ad9-4d97-a836-40bb06be8a16
  resourceVersion: '57'
  uid: 468f7331-128e-4308-80bd-ba0f4b7e978f
status:
  conditions:
    - lastTransitionTime: '2027-01-05T11:22:20Z'
      message: ''
      reason: Reconciled
      status: 'True'
      type: configReconcilerValid
  errorSummary: ''
  result: Valid
---
apiVersion: metallb.io/v1beta1
kind: ConfigurationState
metadata:
  creationTimestamp: '2027-01-05T11:22:20Z'
  generation: 1
  labels:
    metallb.io/component-type: speaker
    metallb.io/node-name: node2
  managedFields:
    - apiVersion: metallb.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:metallb.io/component-type: {}
            f:metallb.io/node-name: {}
          f:ownerReferences:
            k:{"uid":"574a0145-41b5-4add-800b-436300c4f257"}:
              '.': {}
              f:apiVersion: {}
              f:kind: {}
              f:name: {}
              f:uid: {}
      manager: metallb-speaker
      operation: Update
      time: '2027-01-05T11:22:20Z'
    - apiVersion: metallb.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"configReconcilerValid"}:
              '.': {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:errorSummary: {}
          f:result: {}
      manager: metallb-speaker
      operation: Update
      subresource: status
      time: '2027-01-05T11:22:20Z'
  name: speaker-node2
  namespace: metallb-system
  ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: speaker-node2
      uid: 574a0145-41b5-4add-800b-436300c4f257
  resourceVersion: '59'
  uid: 6f7a0853-42d3-425a-8cd0-313f65ee7004
status:
  conditions:
    - lastTransitionTime: '2027-01-05T11:22:20Z'
      message: ''
      reason: Reconciled
      status: 'True'
      type: configReconcilerValid
  errorSummary: ''
  result: Valid
