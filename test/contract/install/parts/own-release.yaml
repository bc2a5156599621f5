# This command has installed the chart, and its rollout has ended.
parts: [node, chart]
isInstalled: true
objects:
  - { kind: Namespace, metadata: { name: metallb-system } }
  - { apiVersion: metallb.io/v1beta1, kind: IPAddressPool, metadata: { name: lan, namespace: metallb-system }, spec: { addresses: [192.0.2.200/29] } }
edits:
  DaemonSet speaker:
    - { op: add, path: /metadata/annotations, value: { meta.helm.sh/release-name: metallb } }
    - { op: add, path: /status, value: { desiredNumberScheduled: 1, updatedNumberScheduled: 1, numberAvailable: 1 } }
history:
  - revision: 1
    status: deployed
    chart: metallb-1.2.3
    values:
      highAvailability: false
      frrk8s: { enabled: false }
      controller: { replicas: 1, image: { repository: registry.example.com/lb/controller, tag: 1.2.3 } }
