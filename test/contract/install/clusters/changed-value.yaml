# One value changes, and the plan says no more than that.
args: --set speaker.logLevel=debug
parts: [own-release]
renderedEdits:
  DaemonSet speaker: [{ op: replace, path: /spec/template/spec/containers/0/args, value: [--log-level=debug] }]
