base: healthy-layer2
cluster services web spec ports 0 targetPort: http
cluster endpointSlices web-hkdr4 ports: []
clues backends web-1 ports: [{ name: web, containerPort: 8080 }, { containerPort: 9090 }]
probes answers * connections: []
probes traced: null
