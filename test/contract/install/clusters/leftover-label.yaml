# Flux is gone, but its label is not.
args: --switch --skip-check manager --dry-run
parts: [former]
edits:
  DaemonSet speaker: [{ op: add, path: /metadata/labels/kustomize.toolkit.fluxcd.io~1name, value: lb }]
