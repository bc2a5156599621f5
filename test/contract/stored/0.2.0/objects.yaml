apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  creationTimestamp: '2027-01-05T11:25:44Z'
  generation: 1
  name: lan
  namespace: metallb-system
  resourceVersion: '116'
  uid: 1976edfa-3c8b-4e23-acc3-0bc41000b251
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
  creationTimestamp: '2027-01-05T11:25:44Z'
  generation: 1
  name: lan
  namespace: metallb-system
  resourceVersion: '67'
  uid: 15df423e-f90d-43b0-afc2-291191e56ea0
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    controller.metallb.io/last-ips: default/shared-a=192.168.10.202
    controller.metallb.io/layer2-owner: node2
    metallb.io/allow-shared-ip: one
    metallb.io/ip-allocated-from-pool: lan
  creationTimestamp: '2027-01-05T11:25:51Z'
  name: shared-a
  namespace: default
  resourceVersion: '110'
  uid: 2dadc461-60fc-40b4-9a31-7344988749d7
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
    - lastTransitionTime: '2027-01-05T11:25:51Z'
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
    controller.metallb.io/last-ips: default/shared-b=192.168.10.202
    controller.metallb.io/layer2-owner: node2
    metallb.io/allow-shared-ip: one
    metallb.io/ip-allocated-from-pool: lan
  creationTimestamp: '2027-01-05T11:25:53Z'
  name: shared-b
  namespace: default
  resourceVersion: '114'
  uid: 1b5cfb35-78d5-4f31-bf38-ec3e3e9830fe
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
    - lastTransitionTime: '2027-01-05T11:25:53Z'
      message: holds 192.168.10.202 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
    - lastTransitionTime: '2027-01-05T11:25:53Z'
      message: another Service had 192.168.10.202 first
      reason: Joined
      status: 'True'
      type: metallb.io/JoinedIPv4Address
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
  creationTimestamp: '2027-01-05T11:25:49Z'
  name: web
  namespace: default
  resourceVersion: '101'
  uid: 0163d77d-69e7-4c34-b49d-a08891a6ca83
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
    - lastTransitionTime: '2027-01-05T11:25:49Z'
      message: holds 192.168.10.201 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
  loadBalancer:
    ingress:
      - ip: 192.168.10.201
        ipMode: VIP
