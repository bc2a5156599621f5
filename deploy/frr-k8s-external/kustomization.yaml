# kubectl apply -k deploy/frr-k8s-external
# frr-k8s runs BGP: METALLB_BGP_TYPE=frr-k8s. It runs already, in the namespace frr-k8s-system.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../crds
  - ../manifests
patches:
  - path: controller.yaml
  - path: speaker.yaml
