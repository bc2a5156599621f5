base: frr-k8s-cannot-merge-configurations
clues frrAdditions: [{ key: network/own-rules, isRaw: true, nodes: [node1, node2, node3] }]
