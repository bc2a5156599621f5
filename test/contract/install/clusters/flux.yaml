# Flux manages the manifests, and the user has an archive.
args: --switch --images ARCHIVE
isOfClone: true
parts: [former]
edits:
  DaemonSet speaker: [{ op: add, path: /metadata/labels/kustomize.toolkit.fluxcd.io~1name, value: metallb }]
