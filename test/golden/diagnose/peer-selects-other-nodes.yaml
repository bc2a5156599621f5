base: healthy-bgp
cluster snapshot peers tor spec nodeSelectors: [{ matchLabels: { kubernetes.io/hostname: node-1 } }]
answers views * sessions: []
states * bgp neighbors: []
