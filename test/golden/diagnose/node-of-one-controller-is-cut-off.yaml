base: controller-node-is-cut-off
cluster pods controller-1:
  metadata: { name: controller-1, namespace: metallb-system, labels: { app: metallb, component: controller } }
  spec: { nodeName: node1, containers: [{ name: controller, image: metallb:lab }] }
  status: { phase: Running, conditions: [{ type: Ready, status: "True" }] }
