# Written by tools/generate/crds.ts from src/api; change it there.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - frrk8s.metallb.io_frrconfigurations.yaml
  - frrk8s.metallb.io_frrk8sconfigurations.yaml
  - frrk8s.metallb.io_frrnodestates.yaml
