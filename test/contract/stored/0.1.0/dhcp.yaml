apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  annotations:
    metallb.io/dhcp-interface: eth0
  creationTimestamp: '2027-01-05T11:39:46Z'
  generation: 1
  name: lan
  namespace: metallb-system
  resourceVersion: '86'
  uid: 1136d588-fd80-4d89-851e-be43c1eccef2
spec:
  addresses:
    - 192.168.10.30-192.168.10.60
  autoAssign: true
  avoidBuggyIPs: false
status:
  assignedIPv4: 1
  assignedIPv6: 0
  availableIPv4: 30
  availableIPv6: 0
---
apiVersion: metallb.io/v1beta1
kind: DHCPLease
metadata:
  creationTimestamp: '2027-01-05T11:39:46Z'
  generation: 1
  name: web.default
  namespace: metallb-system
  resourceVersion: '83'
  uid: e6869bfa-e22c-4e49-91ec-4530bee97ee1
spec:
  clientID: metallb/default/web
  hostName: web-default
  interface: eth0
  mac: 02:52:3c:20:b1:22
  pool: lan
  service: default/web
status:
  address: 192.168.10.43
  expiresAt: '2027-01-05T12:39:46Z'
  node: node1
  rebindAt: '2027-01-05T12:32:16Z'
  renewAt: '2027-01-05T12:09:46Z'
  renewedAt: '2027-01-05T11:39:46Z'
  server: 192.168.10.1
  serverMAC: '02:00:00:00:00:01'
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    metallb.io/ip-allocated-from-pool: lan
  creationTimestamp: '2027-01-05T11:39:46Z'
  name: web
  namespace: default
  resourceVersion: '85'
  uid: 003c0740-0cb0-4207-9b11-49192aafe903
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.96.0.11
  clusterIPs:
    - 10.96.0.11
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
    - IPv4
  ipFamilyPolicy: SingleStack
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
    - lastTransitionTime: '2027-01-05T11:39:47Z'
      message: holds 192.168.10.43 from pool lan
      reason: Allocated
      status: 'True'
      type: metallb.io/AddressAllocated
  loadBalancer:
    ingress:
      - ip: 192.168.10.43
        ipMode: VIP
