base: new-service
cluster pods controller-0 status:
  phase: Pending
  containerStatuses: [{ name: controller, ready: false, restartCount: 0, state: { waiting: { reason: ImagePullBackOff } } }]
clues warnings:
  - { kind: Pod, name: controller-0, message: an older warning }
  - { kind: Pod, name: controller-0, message: 'Failed to pull image "metallb:lbb": not found' }
  - { kind: Pod, name: speaker-node1, message: Readiness probe failed }
  - { kind: ReplicaSet, name: controller-0, message: exceeded quota }
