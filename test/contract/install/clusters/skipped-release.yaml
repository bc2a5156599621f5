# The running release is older than the one before this.
args: --yes
parts: [own-release]
edits:
  DaemonSet speaker: [{ op: replace, path: /spec/template/spec/containers/0/image, value: 'registry.example.com/lb/speaker:0.0.9' }]
