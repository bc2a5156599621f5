# Upstream runs in 32Mi.
args: --switch
parts: [former]
edits:
  DaemonSet speaker: [{ op: add, path: /spec/template/spec/containers/0/resources, value: { limits: { memory: 32Mi } } }]
