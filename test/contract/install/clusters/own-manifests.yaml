# Flux is gone, but the manifests have a container of the user's. So skipping the check is no remedy.
args: --switch --skip-check manager --dry-run
parts: [former]
edits:
  DaemonSet speaker:
    - { op: add, path: /metadata/labels/kustomize.toolkit.fluxcd.io~1name, value: lb }
    - { op: add, path: /spec/template/spec/containers/-, value: { name: proxy, image: example.com/proxy } }
    - op: add
      path: /spec/template/spec/containers/-
      value: { name: former-helper, image: quay.io/metallb/helper, resources: { limits: { memory: 1Gi } } }
