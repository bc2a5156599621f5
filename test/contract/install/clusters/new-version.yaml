# An upgrade from an archive to a registry, whose Pods and Role may do more. A dry run keeps the Helm command.
args: --images registry.example.com/lb --dry-run
parts: [own-release]
edits:
  DaemonSet speaker: [{ op: replace, path: /spec/template/spec/containers/0/image, value: 'metallb.invalid/speaker:1.2.2-deploy.abc' }]
renderedEdits:
  DaemonSet speaker: [{ op: add, path: /spec/template/spec/containers/0/securityContext, value: { capabilities: { add: [NET_ADMIN] } } }]
  ClusterRole speaker: [{ op: add, path: /rules/-, value: { resources: [pods/status], verbs: [patch] } }]
