# An addition to fast-endpoint-removal: list both under `components` of your kustomization. See docs/guide/high-availability.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - role
  - binding.yaml
patches:
  - target: { kind: Deployment, labelSelector: 'app=metallb,component=controller' }
    path: controller.yaml
