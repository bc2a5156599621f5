base: frr-k8s-runs-in-another-namespace
answers views * sessions * address: 192.168.10.1
clues frr: [{ node: node1, sessions: [] }]
