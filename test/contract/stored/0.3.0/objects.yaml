apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  creationTimestamp: '2027-01-05T11:27:28Z'
  generation: 1
  name: lan
  namespace: metallb-system
  resourceVersion: '104'
  uid: d9b0b787-c9b2-4db2-8a3b-499e4c905a6b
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
  creationTimestamp: '2027-01-05T11:27:28Z'
  generation: 1
  name: lan
  namespace: metallb-system
  resourceVersion: '66'
  uid: e65ef272-6cc8-40f1-960d-75b2c79d1ff1
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    controller.metallb.io/last-ips: default/shared-a=192.168.10.202
    controller.metallb.io/layer2-owner: node2
    metallb.io/allow-shared-ip: one
    metallb.io/ip-allocated-from-pool: lan
  creationTimestamp: '2027-01-05T11:27:29Z'
  name: shared-a
  namespace: default
  resourceVersion: '107'
  uid: be4366e0-a286-4a28-9108-789946c410a0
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
    - lastTransitionTime: '2027-01-05T11:27:29Z'
      message: holds 192.168.10.202 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
    - lastTransitionTime: '2027-01-05T11:27:29Z'
      message: lan
      reason: Annotated
      status: 'True'
      type: metallb.io/AllocatedFromPool
    - lastTransitionTime: '2027-01-05T11:27:29Z'
      message: default/shared-a=192.168.10.202
      reason: Annotated
      status: 'True'
      type: metallb.io/LastAddresses
    - lastTransitionTime: '2027-01-05T11:27:31Z'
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
    metallb.io/allow-shared-ip: one
    metallb.io/ip-allocated-from-pool: lan
  creationTimestamp: '2027-01-05T11:27:29Z'
  name: shared-b
  namespace: default
  resourceVersion: '108'
  uid: 1aba9f00-e667-40fa-981d-6bc77bd045b1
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
    - lastTransitionTime: '2027-01-05T11:27:29Z'
      message: holds 192.168.10.202 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
    - lastTransitionTime: '2027-01-05T11:27:29Z'
      message: another Service had 192.168.10.202 first
      reason: Joined
      status: 'True'
      type: metallb.io/JoinedIPv4Address
    - lastTransitionTime: '2027-01-05T11:27:29Z'
      message: lan
      reason: Annotated
      status: 'True'
      type: metallb.io/AllocatedFromPool
    - lastTransitionTime: '2027-01-05T11:27:29Z'
      message: default/shared-b=192.168.10.202
      reason: Annotated
      status: 'True'
      type: metallb.io/LastAddresses
    - lastTransitionTime: '2027-01-05T11:27:31Z'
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
    controller.metallb.io/last-ips: default/web=192.168.10.201
    controller.metallb.io/layer2-owner: node2
    metallb.io/ip-allocated-from-pool: lan
  creationTimestamp: '2027-01-05T11:27:29Z'
  name: web
  namespace: default
  resourceVersion: '105'
  uid: fa5371c6-d71d-4e13-9386-9bad2b9290c9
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
    - lastTransitionTime: '2027-01-05T11:27:29Z'
      message: holds 192.168.10.201 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
    - lastTransitionTime: '2027-01-05T11:27:29Z'
      message: lan
      reason: Annotated
      status: 'True'
      type: metallb.io/AllocatedFromPool
    - lastTransitionTime: '2027-01-05T11:27:29Z'
      message: default/web=192.168.10.201
      reason: Annotated
      status: 'True'
      type: metallb.io/LastAddresses
    - lastTransitionTime: '2027-01-05T11:27:31Z'
      message: node2
      reason: Annotated
      status: 'True'
      type: metallb.io/Layer2Owner
  loadBalancer:
    ingress:
      - ip: 192.168.10.201
        ipMode: VIP
