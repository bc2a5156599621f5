# The chart refuses a value, so nothing is pushed, and no lines are printed.
args: --yes --switch --registry registry.example.com/own --images ARCHIVE
chartRefusal: the chart refuses a value
parts: [former-release]
edits:
  DaemonSet speaker: [{ op: add, path: /metadata/labels/helm.toolkit.fluxcd.io~1name, value: lb }]
