apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - metallb.yaml
  - services.yaml
  - ingress.yaml
# traefik/values.yaml makes Traefik use these retries.
configMapGenerator:
  - name: traefik-retry
    namespace: default
    files: [traefik/retry.yaml]
    options: { disableNameSuffixHash: true }
