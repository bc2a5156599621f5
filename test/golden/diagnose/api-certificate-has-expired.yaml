base: healthy-layer2
answers views node1: null
probes answers node1: null
answers silent: [{ node: node1, error: the speaker closed the connection, isUnreachable: true }]
clues refusedCertificates node1:
  problem: expired
  code: CERT_HAS_EXPIRED
  server: https://10.96.0.1
  at: '2026-07-01T08:00:00.000Z'
