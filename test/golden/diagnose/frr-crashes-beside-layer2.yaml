# The speakers run and announce, although no Pod is ready.
base: healthy-layer2
cluster pods speaker-node1 status: &status
  phase: Running
  conditions: [{ type: Ready, status: "False" }]
  containerStatuses:
    - { name: speaker, ready: true, restartCount: 0 }
    - { name: frr, ready: false, restartCount: 7, state: { waiting: { reason: CrashLoopBackOff } } }
cluster pods speaker-node2 status: *status
cluster pods speaker-node3 status: *status
