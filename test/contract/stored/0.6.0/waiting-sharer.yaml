apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  creationTimestamp: '2027-01-05T11:35:56Z'
  generation: 1
  name: lan
  namespace: metallb-system
  resourceVersion: '86'
  uid: 7e10a3e5-7075-479d-b49c-dd14969d1a8b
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
apiVersion: v1
kind: Service
metadata:
  annotations:
    controller.metallb.io/last-ips: default/shared-a=192.168.10.202
    controller.metallb.io/layer2-owner: node2
    metallb.io/allow-shared-ip: one
    metallb.io/ip-allocated-from-pool: lan
  creationTimestamp: '2027-01-05T11:35:58Z'
  name: shared-a
  namespace: default
  resourceVersion: '106'
  uid: 5e86b373-6ed4-4f2d-b8a8-cec9580eab96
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
    - lastTransitionTime: '2027-01-05T11:35:58Z'
      message: holds 192.168.10.202 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
    - lastTransitionTime: '2027-01-05T11:35:58Z'
      message: lan
      reason: Annotated
      status: 'True'
      type: metallb.io/AllocatedFromPool
    - lastTransitionTime: '2027-01-05T11:35:58Z'
      message: default/shared-a=192.168.10.202
      reason: Annotated
      status: 'True'
      type: metallb.io/LastAddresses
    - lastTransitionTime: '2027-01-05T11:36:00Z'
      message: node2
      reason: Annotated
      status: 'True'
      type: metallb.io/Layer2Owner
  loadBalancer:
    ingress:
      - ip: 192.168.10.202
        ipMode: VIP
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    controller.metallb.io/last-ips: default/shared-b=192.168.10.202
    controller.metallb.io/layer2-owner: node2
    metallb.io/allow-shared-ip: two
  creationTimestamp: '2027-01-05T11:35:58Z'
  name: shared-b
  namespace: default
  resourceVersion: '114'
  uid: 8c4f60a0-28ec-433b-95ba-6672fd763e03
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
    - lastTransitionTime: '2027-01-05T11:36:08Z'
      message: 'the service waits up to 15s to share 192.168.10.202 again, and takes no other: can''t change sharing key for "default/shared-b", address also in use by default/shared-a (Service default/shared-a metadata.annotations[metallb.io/allow-shared-ip]: has sharing key "one", not "two")'
      reason: WaitingToShare
      status: 'False'
      type: metallb.io/AddressAllocated
    - lastTransitionTime: '2027-01-05T11:35:58Z'
      message: default/shared-b=192.168.10.202
      reason: Annotated
      status: 'True'
      type: metallb.io/LastAddresses
    - lastTransitionTime: '2027-01-05T11:36:00Z'
      message: node2
      reason: Annotated
      status: 'True'
      type: metallb.io/Layer2Owner
  loadBalancer: {}
