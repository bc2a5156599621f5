base: frr-crashes
cluster pods * status containerStatuses frr: { name: frr, ready: false, restartCount: 0, state: { running: {} } }
cluster pods controller-0 status containerStatuses frr: null
clues warnings:
  - { kind: Pod, name: speaker-node1, message: &failed 'Startup probe failed: HTTP probe failed with statuscode: 404' }
  - { kind: Pod, name: speaker-node2, message: *failed }
  - { kind: Pod, name: speaker-node3, message: *failed }
