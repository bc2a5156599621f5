# kubectl apply -k deploy/native
# The speakers run BGP themselves.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../crds
  - ../manifests
