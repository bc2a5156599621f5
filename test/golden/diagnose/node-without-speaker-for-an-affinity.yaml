base: from-files
about: node node1
states: []
cluster pods speaker-node1: null
cluster pods * spec affinity: { nodeAffinity: { terms: [{ matchExpressions: [] }] } }
