# One speaker still hears the node, so it is not lost.
base: controller-node-is-cut-off
answers views node1 speaker members: [node1, node2, node3]
