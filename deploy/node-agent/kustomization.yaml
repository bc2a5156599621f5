# The node agent with all features off: list it under `components` of your kustomization. See docs/reference/node-agent.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - ../return-path
patches:
  - target: { kind: DaemonSet, labelSelector: 'app=metallb,component=return-path' }
    path: return-path.yaml
