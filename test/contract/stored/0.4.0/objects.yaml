apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  creationTimestamp: '2027-01-05T11:30:16Z'
  generation: 1
  name: lan
  namespace: metallb-system
  resourceVersion: '86'
  uid: 2b5f4dcf-eb13-4fd3-b344-f9dd3577f61b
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
  creationTimestamp: '2027-01-05T11:30:16Z'
  generation: 1
  name: lan
  namespace: metallb-system
  resourceVersion: '66'
  uid: 58c1e247-7a3f-4edc-9c72-4874ce85b3a1
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    controller.metallb.io/last-ips: default/shared-a=192.168.10.202
    controller.metallb.io/layer2-owner: node2
    metallb.io/allow-shared-ip: one
    metallb.io/ip-allocated-from-pool: lan
  creationTimestamp: '2027-01-05T11:30:17Z'
  name: shared-a
  namespace: default
  resourceVersion: '106'
  uid: 41defe52-cf4b-4a66-9f2d-6d216676582f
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
    - lastTransitionTime: '2027-01-05T11:30:17Z'
      message: holds 192.168.10.202 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
    - lastTransitionTime: '2027-01-05T11:30:17Z'
      message: lan
      reason: Annotated
      status: 'True'
      type: metallb.io/AllocatedFromPool
    - lastTransitionTime: '2027-01-05T11:30:17Z'
      message: default/shared-a=192.168.10.202
      reason: Annotated
      status: 'True'
      type: metallb.io/LastAddresses
    - lastTransitionTime: '2027-01-05T11:30:19Z'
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
  creationTimestamp: '2027-01-05T11:30:18Z'
  name: shared-b
  namespace: default
  resourceVersion: '107'
  uid: 2e187609-383e-44a1-8c3a-c394b7adf7ce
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
    - lastTransitionTime: '2027-01-05T11:30:18Z'
      message: holds 192.168.10.202 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
    - lastTransitionTime: '2027-01-05T11:30:18Z'
      message: another Service had 192.168.10.202 first
      reason: Joined
      status: 'True'
      type: metallb.io/JoinedIPv4Address
    - lastTransitionTime: '2027-01-05T11:30:18Z'
      message: lan
      reason: Annotated
      status: 'True'
      type: metallb.io/AllocatedFromPool
    - lastTransitionTime: '2027-01-05T11:30:18Z'
      message: default/shared-b=192.168.10.202
      reason: Annotated
      status: 'True'
      type: metallb.io/LastAddresses
    - lastTransitionTime: '2027-01-05T11:30:20Z'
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
  creationTimestamp: '2027-01-05T11:30:17Z'
  name: web
  namespace: default
  resourceVersion: '105'
  uid: 271062ae-6039-4a93-b721-56a9861646b2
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
    - lastTransitionTime: '2027-01-05T11:30:17Z'
      message: holds 192.168.10.201 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
    - lastTransitionTime: '2027-01-05T11:30:17Z'
      message: lan
      reason: Annotated
      status: 'True'
      type: metallb.io/AllocatedFromPool
    - lastTransitionTime: '2027-01-05T11:30:17Z'
      message: default/web=192.168.10.201
      reason: Annotated
      status: 'True'
      type: metallb.io/LastAddresses
    - lastTransitionTime: '2027-01-05T11:30:19Z'
      message: node2
      reason: Annotated
      status: 'True'
      type: metallb.io/Layer2Owner
  loadBalancer:
    ingress:
      - ip: 192.168.10.201
        ipMode: VIP
