# The other MetalLB is a Helm release.
parts: [former]
edits:
  DaemonSet speaker:
    - { op: add, path: /metadata/annotations, value: { meta.helm.sh/release-name: metallb } }
    - { op: add, path: /metadata/labels/helm.sh~1chart, value: metallb-0.15.2 }
history: [{ revision: 1, status: deployed, chart: metallb-0.15.2, values: {} }]
