# The node that the advertisement selects came closest, although more nodes have another reason.
base: advertisement-passes-over-the-node-of-the-only-endpoint
cluster endpointSlices web-hkdr4 endpoints:
  - { addresses: [10.244.3.2], nodeName: node3 }
  - { addresses: [10.244.2.2], nodeName: node2, conditions: { ready: false, serving: false } }
