# An addition to any flavour: list it under `components` of your kustomization. See docs/guide/high-availability.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
components:
  - ../node-agent
patches:
  - target: { kind: DaemonSet, labelSelector: 'app=metallb,component=return-path' }
    path: return-path.yaml
  - target: { kind: DaemonSet, labelSelector: 'app=metallb,component=speaker' }
    path: speaker.yaml
