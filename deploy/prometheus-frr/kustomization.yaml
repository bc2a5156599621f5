# kubectl apply -k deploy/prometheus-frr
# The flavour frr, with what the Prometheus Operator needs to watch it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../frr
  - ../prometheus/service-monitors
patches:
  - path: frr-metrics.yaml
