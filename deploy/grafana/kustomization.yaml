# kubectl apply -k deploy/grafana
# The dashboards as a ConfigMap for Grafana's dashboard sidecar. tools/generate/monitoring.ts writes the JSON files.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: metallb-system
generatorOptions:
  disableNameSuffixHash: true
  labels: { app: metallb, grafana_dashboard: '1' }
configMapGenerator:
  - name: metallb-dashboards
    files: [metallb-allocation.json, metallb-layer2.json, metallb-bgp.json, metallb-health.json]
