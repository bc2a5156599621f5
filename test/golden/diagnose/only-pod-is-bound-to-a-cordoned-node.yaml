base: only-pod-fits-on-no-node
cluster backends shop spec: { nodeSelector: { kubernetes.io/hostname: node3 } }
cluster backends shop status conditions 0 message: "0/3 nodes are available: 1 node(s) were unschedulable, 2 node(s) didn't match Pod's node affinity/selector."
clues backends shop warning: null
cluster snapshot nodes node3 spec unschedulable: true
