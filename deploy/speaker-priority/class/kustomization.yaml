# A folder of its own, because the operator is installed with the class and decides whether the speakers get it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - class.yaml
