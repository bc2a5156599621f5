# frr-k8s (https://github.com/metallb/frr-k8s): configures an FRR on each node as FRRConfigurations say.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - crds
  - rbac.yaml
  - metrics-reader.yaml
  - frr-startup.yaml
  - daemon.yaml
  - webhook.yaml
