base: node-of-the-only-endpoint-is-tainted
cluster services web spec externalTrafficPolicy: Cluster
