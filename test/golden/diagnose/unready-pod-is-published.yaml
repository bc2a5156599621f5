base: one-endpoint-refuses
cluster services web spec publishNotReadyAddresses: true
cluster backends web-3 status conditions: [{ type: Ready, status: 'False' }]
