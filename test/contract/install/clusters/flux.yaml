# Flux manages the manifests, and the user has an archive and no registry, and the speakers always pull their image.
args: --switch --images ARCHIVE
isOfClone: true
parts: [former]
edits:
  DaemonSet speaker:
    - { op: add, path: /metadata/labels/kustomize.toolkit.fluxcd.io~1name, value: metallb }
    - { op: add, path: /spec/template/spec/containers/0/imagePullPolicy, value: Always }
