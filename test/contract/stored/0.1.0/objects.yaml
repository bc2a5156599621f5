apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  creationTimestamp: '2027-01-05T11:23:07Z'
  generation: 1
  name: lan
  namespace: metallb-system
  resourceVersion: '107'
  uid: 41fcbfa1-2f2a-4ec3-8d5d-0a9fd5c92b86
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
  creationTimestamp: '2027-01-05T11:23:07Z'
  generation: 1
  name: lan
  namespace: metallb-system
  resourceVersion: '67'
  uid: aef2a1f6-3f61-4a87-9236-b83688000d3e
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    metallb.io/allow-shared-ip: one
    metallb.io/ip-allocated-from-pool: lan
  creationTimestamp: '2027-01-05T11:23:09Z'
  name: shared-a
  namespace: default
  resourceVersion: '91'
  uid: f132dd4c-02c8-4afb-9420-2f6aef9b7568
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
    - lastTransitionTime: '2027-01-05T11:23:09Z'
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
  creationTimestamp: '2027-01-05T11:23:09Z'
  name: shared-b
  namespace: default
  resourceVersion: '98'
  uid: 0d7a9370-2a04-4c4a-97be-2832d2f760f7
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
    - lastTransitionTime: '2027-01-05T11:23:09Z'
      message: holds 192.168.10.202 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
    - lastTransitionTime: '2027-01-05T11:23:09Z'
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
    metallb.io/ip-allocated-from-pool: lan
  creationTimestamp: '2027-01-05T11:23:08Z'
  name: web
  namespace: default
  resourceVersion: '83'
  uid: d31f595d-eeb1-4111-9fa2-9dd3fb6a1ddf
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
    - lastTransitionTime: '2027-01-05T11:23:08Z'
      message: holds 192.168.10.201 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
  loadBalancer:
    ingress:
      - ip: 192.168.10.201
        ipMode: VIP
