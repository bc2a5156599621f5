# An earlier run has left its Pod with root's power, and a finalizer keeps it.
args: --yes
parts: [own-release]
objects:
  - kind: Pod
    metadata: { name: metallb-image-import-xyz12, namespace: metallb-system, labels: { app: metallb-image-import }, finalizers: [example.com/scan] }
