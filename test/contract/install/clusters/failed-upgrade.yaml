# The objects are as wanted, but the Job of the last run has failed, and its rollout has not ended.
args: --yes
parts: [own-release]
edits:
  DaemonSet speaker: [{ op: replace, path: /status/numberAvailable, value: 0 }]
history:
  - revision: 1
    status: deployed
    chart: metallb-1.2.3
    values: &own
      highAvailability: false
      frrk8s: { enabled: false }
      controller: { replicas: 1, image: { repository: registry.example.com/lb/controller, tag: 1.2.3 } }
  - { revision: 2, status: failed, chart: metallb-1.2.3, values: *own }
