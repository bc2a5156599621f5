# kubectl apply -k deploy
# The speakers run BGP themselves. The folders beside this file are the other flavours.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - native
