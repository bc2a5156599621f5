apiVersion: v1
kind: Service
metadata:
  name: web
  namespace: default
  annotations:
    metallb.io/allow-shared-ip: front-door
    metallb.io/loadBalancerIPs: 192.168.10.210
spec:
  type: LoadBalancer
  selector: { app: web }
  ports: [{ port: 80, targetPort: 8080 }]
---
apiVersion: v1
kind: Service
metadata:
  name: admin
  namespace: default
  annotations:
    metallb.io/allow-shared-ip: front-door
    metallb.io/loadBalancerIPs: 192.168.10.210
spec:
  type: LoadBalancer
  selector: { app: web }
  ports: [{ port: 8000, targetPort: 8080 }]
