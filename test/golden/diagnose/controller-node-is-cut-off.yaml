# Kubernetes has not noticed yet. Restarting the controller would not help.
base: webhook-times-out
answers views node3: null
answers views * speaker members: [node1, node2]
answers silent: [{ node: node3, error: no answer within 10000 ms, isUnreachable: true }]
probes answers node3: null
