# Written by tools/generate/manifests.ts from deploy/helm/metallb; change it there.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: operator
  namespace: metallb-system
  labels:
    app: metallb
spec:
  podSelector:
    matchLabels:
      app: metallb
      component: operator
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - ports:
        - protocol: TCP
          port: metricshttps
  egress:
    - ports:
        - protocol: TCP
          port: 6443
