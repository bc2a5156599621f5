# Helm would replace controllers and speakers at once, and both have their request already.
args: --switch
parts: [former-release, chart, full-node]
edits:
  Pod database-0: [{ op: replace, path: /spec/containers/0/resources/requests/cpu, value: 1865m }]
  Pod speaker-1: [{ op: add, path: /spec/containers/0/resources, value: { requests: { cpu: 100m } } }]
objects:
  - kind: Pod
    metadata: { name: controller-1, namespace: metallb-system, labels: &labels { app: metallb, component: controller } }
    spec: { nodeName: node1, containers: &containers [{ name: controller, image: controller, resources: { requests: { cpu: 25m } } }] }
rendered:
  - kind: Deployment
    metadata: { name: controller, namespace: metallb-system, labels: *labels }
    spec:
      selector: { matchLabels: *labels }
      template: { metadata: { labels: *labels }, spec: { containers: *containers } }
