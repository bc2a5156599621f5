base: requested-pool-serves-another-namespace
cluster snapshot pools routed spec serviceAllocation: { namespaceSelectors: [{ matchLabels: { team: blue } }] }
