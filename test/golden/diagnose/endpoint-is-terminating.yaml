base: healthy-layer2
cluster backends web-3 metadata deletionTimestamp: '2026-07-01T08:00:00Z'
probes answers * connections 4:
  { address: 10.244.3.2, port: 8080, to: endpoint, on: node3, isOpen: false, why: connection refused, isRefused: true }
probes traced: null
