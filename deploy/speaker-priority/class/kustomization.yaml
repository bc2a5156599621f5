# The class of speakers, controllers and node agents. Every flavour includes it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - class.yaml
