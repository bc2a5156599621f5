base: healthy-layer2
probes: { answers: [], silent: [] }
answers views: []
answers silent:
  - { node: node1, error: no answer within 5 s, isUnreachable: true }
  - { node: node2, error: no answer within 5 s, isUnreachable: true }
  - { node: node3, error: no answer within 5 s, isUnreachable: true }
