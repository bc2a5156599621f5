base: healthy-layer2
answers views node1: null
probes answers node1: null
answers silent: [{ node: node1, error: the speaker closed the connection, isUnreachable: true }]
clues refusedCertificates node1:
  problem: notYetValid
  code: CERT_NOT_YET_VALID
  server: https://10.96.0.1
  at: '2026-07-01T08:00:00.000Z'
