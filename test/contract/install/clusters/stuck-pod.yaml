# The new speaker finds no node, so the command stops Helm.
args: --set speaker.logLevel=debug
parts: [own-release]
stuckPod:
  kind: Pod
  metadata: { name: speaker-new, uid: new, namespace: metallb-system, labels: { app: metallb, component: speaker } }
  status: { conditions: [{ reason: Unschedulable, message: Too many pods }] }
