# Helm had finished when the switch was interrupted. The way back still leads to upstream's last revision.
args: --switch
parts: [own-release]
edits:
  DaemonSet speaker: [{ op: replace, path: /status/updatedNumberScheduled, value: 0 }]
history:
  - { revision: 1, status: superseded, chart: metallb-0.15.1, values: {} }
  - { revision: 2, status: superseded, chart: metallb-0.15.2, values: {} }
  - { revision: 3, status: failed, chart: metallb-0.15.3, values: {} }
  - revision: 4
    status: deployed
    chart: metallb-1.2.3
    values:
      highAvailability: false
      frrk8s: { enabled: false }
      controller: { replicas: 1, image: { repository: registry.example.com/lb/controller, tag: 1.2.3 } }
