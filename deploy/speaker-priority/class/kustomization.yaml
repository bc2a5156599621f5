# The classes of speakers, controllers and node agents. Every flavour has them, for the components, the installer and the operator.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - class.yaml
