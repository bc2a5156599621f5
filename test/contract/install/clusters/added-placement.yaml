# Somebody has added a nodeSelector, which Helm does not remove.
args: ''
parts: [own-release]
edits:
  DaemonSet speaker:
    - { op: add, path: /spec/template/spec/nodeSelector/rack, value: absent }
    - { op: add, path: /spec/template/spec/schedulerName, value: default-scheduler }
