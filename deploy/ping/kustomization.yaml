# An addition to any flavour: list it under `components` after node-agent or keep-connections. See docs/guide/layer2.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  # This changes nothing, and fails if the node agent is missing.
  - patch: |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: return-path, namespace: metallb-system }
  - target: { kind: DaemonSet, labelSelector: 'app=metallb,component=return-path' }
    path: return-path.yaml
