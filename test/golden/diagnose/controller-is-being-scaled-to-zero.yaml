base: new-service
cluster pods controller-0 metadata deletionTimestamp: '2026-07-01T08:00:00Z'
clues workloads controller: { kind: Deployment, name: controller, replicas: 0 }
