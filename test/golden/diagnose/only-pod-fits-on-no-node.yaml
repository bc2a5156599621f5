base: only-pod-fails-its-readiness-probe
clues backends shop warning message: '0/3 nodes are available: 3 Insufficient cpu.'
cluster backends shop status:
  phase: Pending
  conditions:
    - type: PodScheduled
      status: 'False'
      message: '0/3 nodes are available: 3 Insufficient cpu. no new claims to deallocate, preemption: not helpful.'
