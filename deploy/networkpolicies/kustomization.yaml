# kubectl apply -k deploy/networkpolicies
# For controller and operator. Speakers are in the network of their node, where no policy applies.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - controller.yaml
  - default-deny.yaml
  - operator.yaml
