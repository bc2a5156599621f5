base: from-files
cluster snapshot l2Advertisements lan spec nodeSelectors:
  - { matchLabels: { rack: a } }
  - { matchExpressions: [{ key: edge, operator: Exists }] }
cluster snapshot nodes node1 metadata labels rack: A
