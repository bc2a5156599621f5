# kubectl apply -k deploy/frr-k8s
# frr-k8s runs BGP: METALLB_BGP_TYPE=frr-k8s. It comes with this, in the namespace of MetalLB, where it reads the
# Secrets of BGPPeers itself.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../crds
  - ../manifests
  - daemon
patches:
  - path: controller.yaml
  - path: speaker.yaml
