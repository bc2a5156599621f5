# Talos cannot import images, so the lines that replace only the images would not help.
args: --switch --images ARCHIVE
parts: [former]
edits:
  DaemonSet speaker: [{ op: add, path: /metadata/managedFields, value: [{ manager: talos }] }]
  Node node1: [{ op: add, path: /status/nodeInfo/osImage, value: Talos (v1.15.0) }]
