# Our chart, rendered without entries, with only the fields that a plan reads.
rendered:
  - { kind: Secret, metadata: { name: metallb-helm-configuration }, entries: [] }
  - { kind: CustomResourceDefinition, metadata: { name: ipaddresspools.metallb.io, annotations: { helm.sh/resource-policy: keep } } }
  - { kind: ServiceAccount, metadata: { name: speaker, namespace: metallb-system } }
  - { kind: PriorityClass, metadata: { name: metallb-system-metallb-speaker } }
  - kind: ClusterRole
    metadata: { name: speaker }
    rules: [{ resources: [services], verbs: [list, watch] }, { resources: [events], verbs: [create] }]
  - kind: DaemonSet
    metadata: { name: speaker, namespace: metallb-system, labels: &speaker { app: metallb, component: speaker } }
    spec:
      selector: { matchLabels: *speaker }
      template:
        metadata: { labels: *speaker }
        spec:
          hostNetwork: true
          nodeSelector: { kubernetes.io/os: linux }
          tolerations: [{ key: node-role.kubernetes.io/control-plane, operator: Exists }]
          serviceAccountName: speaker
          priorityClassName: metallb-system-metallb-speaker
          containers:
            - name: speaker
              image: registry.example.com/lb/speaker:1.2.3
              args: [--log-level=info]
              ports: [{ name: memberlist-udp, containerPort: 7946, protocol: UDP }]
              resources: { requests: { cpu: 100m } }
