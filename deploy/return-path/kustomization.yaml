# kubectl apply -k deploy/return-path
# An addition to any flavour: replies leave by the router that the request came from. See docs/guide/return-path.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - rbac.yaml
  - return-path.yaml
