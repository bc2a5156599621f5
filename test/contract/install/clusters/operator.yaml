# An operator manages MetalLB.
args: --yes --switch
parts: [former]
edits:
  DaemonSet speaker: [{ op: add, path: /metadata/ownerReferences, value: [{ kind: MetalLB, name: metallb }] }]
