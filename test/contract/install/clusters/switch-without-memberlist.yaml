# The speakers of the other MetalLB run without memberlist.
args: --switch --dry-run
parts: [former-release, chart]
edits:
  DaemonSet speaker: [{ op: remove, path: /spec/template/spec/containers/0/env }]
