apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  creationTimestamp: '2027-01-05T11:34:28Z'
  generation: 1
  name: lan
  namespace: metallb-system
  resourceVersion: '107'
  uid: c43bbd7a-f275-47f9-98d0-d2c48cc58b43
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
  creationTimestamp: '2027-01-05T11:34:28Z'
  generation: 1
  name: lan
  namespace: metallb-system
  resourceVersion: '66'
  uid: a53bf7f1-7cfe-4939-b8a5-fd4e5df50d3e
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    controller.metallb.io/last-ips: default/shared-a=192.168.10.202
    controller.metallb.io/layer2-owner: node2
    metallb.io/allow-shared-ip: one
    metallb.io/ip-allocated-from-pool: lan
  creationTimestamp: '2027-01-05T11:34:29Z'
  name: shared-a
  namespace: default
  resourceVersion: '108'
  uid: d54428c0-2459-4f05-be5b-2f565f50a41c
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
    - lastTransitionTime: '2027-01-05T11:34:29Z'
      message: holds 192.168.10.202 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
    - lastTransitionTime: '2027-01-05T11:34:29Z'
      message: lan
      reason: Annotated
      status: 'True'
      type: metallb.io/AllocatedFromPool
    - lastTransitionTime: '2027-01-05T11:34:29Z'
      message: default/shared-a=192.168.10.202
      reason: Annotated
      status: 'True'
      type: metallb.io/LastAddresses
    - lastTransitionTime: '2027-01-05T11:34:31Z'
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
  creationTimestamp: '2027-01-05T11:34:30Z'
  name: shared-b
  namespace: default
  resourceVersion: '109'
  uid: 85002de5-3c65-4c57-9edc-72fc56342729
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
    - lastTransitionTime: '2027-01-05T11:34:30Z'
      message: holds 192.168.10.202 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
    - lastTransitionTime: '2027-01-05T11:34:30Z'
      message: another Service had 192.168.10.202 first
      reason: Joined
      status: 'True'
      type: metallb.io/JoinedIPv4Address
    - lastTransitionTime: '2027-01-05T11:34:30Z'
      message: lan
      reason: Annotated
      status: 'True'
      type: metallb.io/AllocatedFromPool
    - lastTransitionTime: '2027-01-05T11:34:30Z'
      message: default/shared-b=192.168.10.202
      reason: Annotated
      status: 'True'
      type: metallb.io/LastAddresses
    - lastTransitionTime: '2027-01-05T11:34:32Z'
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
  creationTimestamp: '2027-01-05T11:34:29Z'
  name: web
  namespace: default
  resourceVersion: '106'
  uid: 22480c66-46fb-4c60-8be9-abf1ca056088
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
    - lastTransitionTime: '2027-01-05T11:34:29Z'
      message: holds 192.168.10.201 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
    - lastTransitionTime: '2027-01-05T11:34:29Z'
      message: lan
      reason: Annotated
      status: 'True'
      type: metallb.io/AllocatedFromPool
    - lastTransitionTime: '2027-01-05T11:34:29Z'
      message: default/web=192.168.10.201
      reason: Annotated
      status: 'True'
      type: metallb.io/LastAddresses
    - lastTransitionTime: '2027-01-05T11:34:31Z'
      message: node2
      reason: Annotated
      status: 'True'
      type: metallb.io/Layer2Owner
  loadBalancer:
    ingress:
      - ip: 192.168.10.201
        ipMode: VIP
