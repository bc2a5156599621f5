# Our chart, rendered without entries, with only the fields that a plan reads.
rendered:
  - { kind: Secret, metadata: { name: metallb-helm-configuration }, entries: [] }
  - { kind: PriorityClass, metadata: { name: metallb-system-metallb-speaker } }
  - kind: DaemonSet
    metadata: { name: speaker, namespace: metallb-system, labels: &speaker { app: metallb, component: speaker } }
    spec:
      selector: { matchLabels: *speaker }
      template:
        metadata: { labels: *speaker }
        spec:
          hostNetwork: true
          serviceAccountName: speaker
          priorityClassName: metallb-system-metallb-speaker
          containers: [{ name: speaker, image: speaker, resources: { requests: { cpu: 100m } } }]
