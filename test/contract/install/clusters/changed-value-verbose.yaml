# --verbose adds Roles, notes, the Helm command and the status, and --yes leaves out the question.
args: --set speaker.logLevel=debug --verbose --yes
parts: [own-release]
renderedEdits:
  DaemonSet speaker: [{ op: replace, path: /spec/template/spec/containers/0/args, value: [--log-level=debug] }]
