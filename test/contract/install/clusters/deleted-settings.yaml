# The user has turned memberlist off, and keeps the speakers from the control plane.
args: --switch --dry-run
parts: [former]
edits:
  DaemonSet speaker:
    - { op: remove, path: /spec/template/spec/containers/0/env }
    - { op: remove, path: /spec/template/spec/tolerations }
