# kubectl apply -k deploy/operator
# The operator, which installs MetalLB as the resource MetalLB says.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - prerequisites
  - ../fast-endpoint-removal/role
  - ../remove-backend-endpoints/role
  - crds
  - rbac.yaml
  - operator.yaml
