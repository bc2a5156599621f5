# An addition to any flavour: list it under `components` of your kustomization. See docs/guide/high-availability.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
components:
  - ../keep-connections
  - ../avoid-dead-nodes
  - ../fast-endpoint-removal
  - ../remove-backend-endpoints
patches:
  - target: { kind: Deployment, labelSelector: 'app=metallb,component=controller' }
    path: controller.yaml
