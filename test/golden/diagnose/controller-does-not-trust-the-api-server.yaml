base: new-service
cluster pods controller-0 status: { phase: Running, conditions: [{ type: Ready, status: "False" }] }
clues controllerCertificate:
  node: node1
  problem: unknownIssuer
  code: UNABLE_TO_VERIFY_LEAF_SIGNATURE
  server: https://10.96.0.1
  at: 2026-12-27T09:00:00Z
