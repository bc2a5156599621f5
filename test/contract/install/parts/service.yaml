# A Service with an address of the pool lan.
objects:
  - apiVersion: v1
    kind: Service
    metadata: { name: web, namespace: default, annotations: { metallb.io/ip-allocated-from-pool: lan } }
    spec: { type: LoadBalancer, clusterIPs: [10.96.0.9], ipFamilies: [IPv4], ports: [{ port: 80, protocol: TCP }] }
    status: { loadBalancer: { ingress: [{ ip: 192.0.2.200 }] } }
