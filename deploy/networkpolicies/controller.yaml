# Written by tools/generate/manifests.ts from deploy/helm/metallb; change it there.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: controller
  namespace: metallb-system
  labels:
    app: metallb
spec:
  podSelector:
    matchLabels:
      app: metallb
      component: controller
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - ports:
        - protocol: TCP
          port: metricshttps
        - protocol: TCP
          port: webhook-server
  egress:
    - ports:
        - protocol: TCP
          port: 6443
