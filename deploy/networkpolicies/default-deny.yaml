# Written by tools/generate/manifests.ts from deploy/helm/metallb; change it there.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: default-deny
  namespace: metallb-system
  labels:
    app: metallb
spec:
  podSelector: {}
  policyTypes:
    - Ingress
    - Egress
