base: only-pod-exceeds-its-memory-limit
cluster backends shop status containerStatuses:
  - name: web
    ready: false
    restartCount: 0
    state: { waiting: { reason: CreateContainerConfigError, message: secret "database" not found } }
