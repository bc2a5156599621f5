base: frr-k8s-refuses-a-raw-line
clues frrAdditions: [{ key: network/learn, isRaw: false, nodes: [node1, node2, node3] }]
