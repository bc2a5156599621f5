# Argo CD runs in another cluster. The chart finds no room for a request, and a memory limit is too low.
args: --switch --skip-check memory-limit --dry-run
parts: [former-rendered, chart]
renderedEdits:
  DaemonSet speaker: [{ op: add, path: /spec/template/spec/containers/0/resources, value: { limits: { memory: 50Mi } } }]
