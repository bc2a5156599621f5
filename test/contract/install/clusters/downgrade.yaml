# A newer metallbctl has installed MetalLB.
args: --yes
parts: [own-release]
edits:
  DaemonSet speaker: [{ op: replace, path: /spec/template/spec/containers/0/image, value: 'registry.example.com/lb/speaker:1.10.0' }]
