# Talos manages the manifests. A release's images need no first run.
args: --switch
parts: [former]
edits:
  DaemonSet speaker: [{ op: add, path: /metadata/managedFields, value: [{ manager: talos }] }]
  Node node1: [{ op: add, path: /status/nodeInfo/osImage, value: Talos (v1.15.0) }]
