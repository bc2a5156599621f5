base: healthy-bgp
cluster pods speaker-node1 spec containers speaker env: [{ name: METALLB_BGP_TYPE, value: frr-k8s }]
cluster pods frr-k8s-1:
  metadata: { name: frr-k8s-1, namespace: metallb-system, labels: { app.kubernetes.io/component: frr-k8s } }
  spec: { nodeName: node1, containers: [{ name: frr }] }
  status: { phase: Running, conditions: [{ type: Ready, status: "True" }] }
cluster snapshot nodes node3 spec taints: [{ key: edge, effect: NoSchedule }]
answers views node3 sessions: [{ peer: tor, state: unknown, notSent: [] }]
