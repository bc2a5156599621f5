base: the-selector-matches-no-pod
clues nearestPod: null
cluster backends:
  - metadata: { name: shop, namespace: default }
    status: { phase: Running, conditions: [{ type: Ready, status: 'False' }] }
clues backends shop:
  ports: []
  warning: { kind: Pod, name: shop, message: 'Readiness probe failed: HTTP probe failed with statuscode: 404' }
