# Base of the cases with policy Local.
base: from-files
cluster services web spec externalTrafficPolicy: Local
cluster endpointSlices web-hkdr4 endpoints: [{ addresses: [10.244.3.2], nodeName: node3 }]
