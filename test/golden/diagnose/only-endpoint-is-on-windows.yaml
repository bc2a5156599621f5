base: from-files
cluster services web spec externalTrafficPolicy: Local
cluster endpointSlices web-hkdr4 endpoints: [{ addresses: [10.244.3.2], nodeName: node3 }]
cluster pods speaker-node3: null
cluster pods * spec nodeSelector: { kubernetes.io/os: linux }
cluster snapshot nodes * metadata labels kubernetes.io/os: linux
cluster snapshot nodes node3 metadata labels kubernetes.io/os: windows
