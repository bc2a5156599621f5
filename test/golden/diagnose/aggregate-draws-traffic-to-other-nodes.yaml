# The other Service has policy Cluster, so every node sends the aggregate.
base: from-files
about: service default/routed-near
cluster snapshot bgpAdvertisements routed spec aggregationLength: 28
cluster endpointSlices routed-near-nbzrv endpoints: [{ addresses: [10.244.1.2], nodeName: node1 }]
