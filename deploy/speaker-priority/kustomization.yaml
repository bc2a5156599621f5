# An addition to any flavour: list it last under `components` of your kustomization. See docs/reference/installation.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: { kind: Deployment, labelSelector: 'app=metallb,component=controller' }
    path: controller.yaml
  - target: { kind: DaemonSet, labelSelector: 'app=metallb,component=speaker' }
    path: speaker.yaml
  - target: { kind: DaemonSet, labelSelector: 'app=metallb,component=return-path' }
    path: return-path.yaml
