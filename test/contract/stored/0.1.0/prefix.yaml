apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  annotations:
    metallb.io/keep-old-prefix: 10m
    metallb.io/prefix-from-interface: eth0
  creationTimestamp: '2027-01-05T11:43:32Z'
  generation: 1
  name: lan
  namespace: metallb-system
  resourceVersion: '94'
  uid: e2830b25-4cb1-4699-a92c-d5566de83894
spec:
  addresses:
    - 192.168.10.200-192.168.10.250
    - ::1000-::1fff
  autoAssign: true
  avoidBuggyIPs: false
status:
  assignedIPv4: 0
  assignedIPv6: 0
  availableIPv4: 51
  availableIPv6: 4096
  linkPrefix:
    current:
      prefix: 2001:db8:1::/64
      since: '2027-01-05T11:43:34Z'
      validUntil: '2027-01-06T11:43:34Z'
    old: []
    passedOver:
      - fd00:1::/64
    routers:
      - fe80::ff:fe00:1
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    metallb.io/ip-allocated-from-pool: lan
  creationTimestamp: '2027-01-05T11:43:32Z'
  name: web-100
  namespace: default
  resourceVersion: '96'
  uid: 8119ef02-f978-44c9-94da-ff2031ad545f
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.96.0.11
  clusterIPs:
    - 10.96.0.11
    - fd00:10:96::a
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
    - IPv4
    - IPv6
  ipFamilyPolicy: RequireDualStack
  ports:
    - nodePort: 30000
      port: 80
      protocol: TCP
      targetPort: 8080
  selector:
    app: web
  sessionAffinity: None
  type: LoadBalancer
status:
  conditions:
    - lastTransitionTime: '2027-01-05T11:43:34Z'
      message: holds 192.168.10.200, 2001:db8:1::1000 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
  loadBalancer:
    ingress:
      - ip: 192.168.10.200
        ipMode: VIP
      - ip: 2001:db8:1::1000
        ipMode: VIP
---
apiVersion: metallb.io/v1beta1
kind: ConfigurationState
metadata:
  annotations:
    metallb.io/certificate-sha256: 73:01:5B:87:ED:CF:DF:B6:22:AC:A2:53:17:42:D1:48:FA:C8:03:B7:5B:54:7B:E3:00:20:2B:57:C3:A1:2C:C2
    metallb.io/link-prefixes: '{"eth0":{"prefixes":[{"prefix":"fd00:1::/64","router":"fe80::ff:fe00:1","isAdvertised":true,"sinceMs":1799149414619,"validUntilMs":1799235814619},{"prefix":"2001:db8:1::/64","router":"fe80::ff:fe00:1","isAdvertised":true,"sinceMs":1799149414619,"validUntilMs":1799235814619}],"isComplete":false,"atMs":1799149414620}}'
  creationTimestamp: '2027-01-05T11:43:32Z'
  generation: 1
  labels:
    metallb.io/component-type: speaker
    metallb.io/node-name: node1
  managedFields:
    - apiVersion: metallb.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:metallb.io/certificate-sha256: {}
            f:metallb.io/link-prefixes: {}
          f:labels:
            f:metallb.io/component-type: {}
            f:metallb.io/node-name: {}
          f:ownerReferences:
            k:{"uid":"93de8f72-c016-480a-8443-6dbd30755cdd"}:
              '.': {}
              f:apiVersion: {}
              f:kind: {}
              f:name: {}
              f:uid: {}
      manager: metallb-speaker
      operation: Update
      time: '2027-01-05T11:43:32Z'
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
      manager: configReconciler
      operation: Apply
      subresource: status
      time: '2027-01-05T11:43:32Z'
  name: speaker-node1
  namespace: metallb-system
  ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: speaker-node1
      uid: 93de8f72-c016-480a-8443-6dbd30755cdd
  resourceVersion: '93'
  uid: 1a90b2e3-96e8-46cc-96b8-d188643fa821
status:
  conditions:
    - lastTransitionTime: '2027-01-05T11:43:32Z'
      message: ''
      reason: Reconciled
      status: 'True'
      type: configReconcilerValid
  errorSummary: ''
  result: Valid
