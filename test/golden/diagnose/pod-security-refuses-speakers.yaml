base: no-speaker-pod
clues warnings:
  - { kind: DaemonSet, name: speaker, message: 'Error creating: violates PodSecurity "baseline:latest": host namespaces' }
