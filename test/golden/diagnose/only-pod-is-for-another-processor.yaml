base: only-pod-fails-its-readiness-probe
clues backends shop warning: null
clues logs shop: ["exec /server: exec format error"]
cluster backends shop status containerStatuses:
  - { name: web, ready: false, restartCount: 1, state: { terminated: { reason: Error, exitCode: 1 } } }
