base: only-pod-fails-its-readiness-probe
clues backends shop warning: null
cluster backends shop status containerStatuses:
  - name: web
    ready: false
    restartCount: 3
    state: { waiting: { reason: CrashLoopBackOff } }
    lastState: { terminated: { reason: OOMKilled, exitCode: 137 } }
