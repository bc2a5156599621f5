# A database leaves 10m of the node.
objects:
  - kind: Pod
    metadata: { name: database-0, namespace: default }
    spec: { nodeName: node1, containers: [{ name: database, resources: { requests: { cpu: 1990m } } }] }
