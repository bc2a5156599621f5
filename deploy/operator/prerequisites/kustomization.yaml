# What there must be before a MetalLB resource: the namespace, the CustomResourceDefinitions, the accounts and their Roles, for
# every flavour. The operator installs the rest.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../frr-k8s
  - ../../return-path
patches:
  - target: { kind: ConfigMap|Secret|Service|Deployment|DaemonSet|ValidatingWebhookConfiguration }
    patch: |
      $patch: delete
      apiVersion: v1
      kind: Any
      metadata: { name: any }
