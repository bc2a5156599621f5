# For the account of a Prometheus: bind it to this.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: frr-k8s-metrics-reader, labels: { app: frr-k8s } }
rules:
  - { nonResourceURLs: [/metrics], verbs: [get] }
