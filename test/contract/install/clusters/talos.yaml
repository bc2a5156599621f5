# Talos manages the manifests. A release's images need no first run.
args: --switch
parts: [former]
edits:
  DaemonSet speaker: [{ op: add, path: /metadata/managedFields, value: [{ manager: talos }] }]
