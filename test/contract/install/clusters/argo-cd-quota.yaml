# The chart has seen a quota, and adds no resources. Argo CD would not see it.
args: --switch --dry-run
parts: [former-rendered, chart]
renderedEdits:
  DaemonSet speaker: [{ op: add, path: /spec/template/spec/containers/0/resources, value: {} }]
