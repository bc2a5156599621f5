base: only-endpoint-is-on-node3
cluster snapshot l2Advertisements lan spec nodeSelectors: [{ matchLabels: { kubernetes.io/hostname: node2 } }]
cluster l2Statuses: []
