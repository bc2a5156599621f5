base: new-service
cluster pods controller-0: null
clues warnings:
  - { kind: ReplicaSet, name: controller-7d9, message: "Error creating: exceeded quota: pods" }
  - { kind: ReplicaSet, name: console-5f6, message: "Error creating: no ServiceAccount" }
  - { kind: Pod, name: controller-7d9-old, message: Readiness probe failed }
