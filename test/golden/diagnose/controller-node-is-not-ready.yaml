base: webhook-times-out
cluster snapshot nodes node3 status conditions: [{ type: Ready, status: Unknown, message: Kubelet stopped posting node status. }]
answers views node3: null
probes answers node3: null
answers views * speaker members: [node1, node2]
