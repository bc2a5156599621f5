base: aggregate-draws-traffic-to-other-nodes
cluster services routed spec externalTrafficPolicy: Local
cluster endpointSlices routed-ls2b7 endpoints:
  - { addresses: [10.244.2.2], nodeName: node2 }
  - { addresses: [10.244.3.2], nodeName: node3, conditions: { ready: false } }
