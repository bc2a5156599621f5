# Written by tools/generate/crds.ts from src/api; change it there.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - metallb.io_metallbs.yaml
