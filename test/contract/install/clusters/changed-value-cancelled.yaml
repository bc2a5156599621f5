# The user answers no.
args: --set speaker.logLevel=debug
parts: [own-release]
cancels: true
renderedEdits:
  DaemonSet speaker: [{ op: replace, path: /spec/template/spec/containers/0/args, value: [--log-level=debug] }]
