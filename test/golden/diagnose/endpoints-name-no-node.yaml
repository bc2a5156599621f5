base: ready-pod-is-no-endpoint
cluster services web spec externalTrafficPolicy: Local
cluster endpointSlices * endpoints: [{ addresses: [10.244.1.2], conditions: { ready: true } }]
