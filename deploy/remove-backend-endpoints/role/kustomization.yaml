# A folder of its own, because the operator is installed with the role and the policy that limits it.
# It binds the role only when the option is set.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - role.yaml
  - policy.yaml
