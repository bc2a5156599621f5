base: only-pod-fails-its-readiness-probe
clues backends shop warning message: "Liveness probe failed: connection refused"
cluster backends shop status:
  phase: Running
  conditions: [{ type: Ready, status: "True" }]
  containerStatuses:
    - { name: web, ready: true, restartCount: 3, lastState: { terminated: { reason: Error, exitCode: 137 } } }
