# A skipped check is a warning.
args: --skip-check room,downgrade
parts: [own-release]
edits:
  DaemonSet speaker: [{ op: replace, path: /spec/template/spec/containers/0/image, value: 'registry.example.com/lb/speaker:1.10.0' }]
