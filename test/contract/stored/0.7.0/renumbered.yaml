apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  creationTimestamp: '2027-01-05T11:37:27Z'
  generation: 2
  name: lan
  namespace: metallb-system
  resourceVersion: '112'
  uid: 20d954b5-e7e1-4372-b199-3803a85b7f81
spec:
  addresses:
    - 192.168.10.220-192.168.10.229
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
    controller.metallb.io/former-ips: default/shared-a=192.168.10.202
    controller.metallb.io/last-ips: default/shared-a=192.168.10.221
    controller.metallb.io/layer2-owner: node2
    metallb.io/allow-shared-ip: one
    metallb.io/ip-allocated-from-pool: lan
  creationTimestamp: '2027-01-05T11:37:28Z'
  name: shared-a
  namespace: default
  resourceVersion: '117'
  uid: a5fe9c12-3508-4871-b057-19e15caeb7b0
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
    - lastTransitionTime: '2027-01-05T11:37:28Z'
      message: holds 192.168.10.221 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
    - lastTransitionTime: '2027-01-05T11:37:28Z'
      message: lan
      reason: Annotated
      status: 'True'
      type: metallb.io/AllocatedFromPool
    - lastTransitionTime: '2027-01-05T11:37:30Z'
      message: node2
      reason: Annotated
      status: 'True'
      type: metallb.io/Layer2Owner
    - lastTransitionTime: '2027-01-05T11:37:38Z'
      message: default/shared-a=192.168.10.221
      reason: Annotated
      status: 'True'
      type: metallb.io/LastAddresses
    - lastTransitionTime: '2027-01-05T11:37:38Z'
      message: default/shared-a=192.168.10.202
      reason: Annotated
      status: 'True'
      type: metallb.io/FormerAddresses
  loadBalancer:
    ingress:
      - ip: 192.168.10.221
        ipMode: VIP
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    controller.metallb.io/former-ips: default/shared-b=192.168.10.202
    controller.metallb.io/last-ips: default/shared-b=192.168.10.221
    controller.metallb.io/layer2-owner: node2
    metallb.io/allow-shared-ip: one
    metallb.io/ip-allocated-from-pool: lan
  creationTimestamp: '2027-01-05T11:37:28Z'
  name: shared-b
  namespace: default
  resourceVersion: '119'
  uid: 93817537-a46f-47ae-9d15-f667b046df9b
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
    - lastTransitionTime: '2027-01-05T11:37:28Z'
      message: holds 192.168.10.221 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
    - lastTransitionTime: '2027-01-05T11:37:38Z'
      message: another Service had 192.168.10.221 first
      reason: Joined
      status: 'True'
      type: metallb.io/JoinedIPv4Address
    - lastTransitionTime: '2027-01-05T11:37:28Z'
      message: lan
      reason: Annotated
      status: 'True'
      type: metallb.io/AllocatedFromPool
    - lastTransitionTime: '2027-01-05T11:37:30Z'
      message: node2
      reason: Annotated
      status: 'True'
      type: metallb.io/Layer2Owner
    - lastTransitionTime: '2027-01-05T11:37:38Z'
      message: default/shared-b=192.168.10.221
      reason: Annotated
      status: 'True'
      type: metallb.io/LastAddresses
    - lastTransitionTime: '2027-01-05T11:37:38Z'
      message: default/shared-b=192.168.10.202
      reason: Annotated
      status: 'True'
      type: metallb.io/FormerAddresses
  loadBalancer:
    ingress:
      - ip: 192.168.10.221
        ipMode: VIP
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    controller.metallb.io/former-ips: default/web=192.168.10.201
    controller.metallb.io/last-ips: default/web=192.168.10.220
    controller.metallb.io/layer2-owner: node2
    metallb.io/ip-allocated-from-pool: lan
  creationTimestamp: '2027-01-05T11:37:27Z'
  name: web
  namespace: default
  resourceVersion: '115'
  uid: 68d3a031-5d52-4eca-aaf2-d8d9a532bba2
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
    - lastTransitionTime: '2027-01-05T11:37:27Z'
      message: holds 192.168.10.220 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
    - lastTransitionTime: '2027-01-05T11:37:27Z'
      message: lan
      reason: Annotated
      status: 'True'
      type: metallb.io/AllocatedFromPool
    - lastTransitionTime: '2027-01-05T11:37:29Z'
      message: node2
      reason: Annotated
      status: 'True'
      type: metallb.io/Layer2Owner
    - lastTransitionTime: '2027-01-05T11:37:38Z'
      message: default/web=192.168.10.220
      reason: Annotated
      status: 'True'
      type: metallb.io/LastAddresses
    - lastTransitionTime: '2027-01-05T11:37:38Z'
      message: default/web=192.168.10.201
      reason: Annotated
      status: 'True'
      type: metallb.io/FormerAddresses
  loadBalancer:
    ingress:
      - ip: 192.168.10.220
        ipMode: VIP
