# The node has as many Pods as it may have.
args: --addresses 192.0.2.240/29
parts: [node, chart-with-pool]
edits:
  Node node1: [{ op: replace, path: /status/allocatable/pods, value: '1' }]
objects:
  - { kind: Pod, metadata: { name: web, namespace: default }, spec: { nodeName: node1 } }
