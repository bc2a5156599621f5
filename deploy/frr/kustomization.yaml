# kubectl apply -k deploy/frr
# An FRR in each speaker's pod runs BGP: METALLB_BGP_TYPE=frr.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../crds
  - ../manifests
  - frr-startup.yaml
patches:
  - path: speaker.yaml
  - path: controller.yaml
