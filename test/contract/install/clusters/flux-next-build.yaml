# The same command after a switch. It remembers the registry, and the chart comes from an OCIRepository.
args: --yes --switch --images ARCHIVE
parts: [former-release, chart]
history: [{ revision: 1, status: deployed, chart: metallb-1.2.2-deploy.def, values: { highAvailability: true } }]
objects:
  - kind: HelmRelease
    metadata: { name: lb, namespace: flux-system }
    spec: { chartRef: { kind: OCIRepository, name: metallb } }
edits:
  DaemonSet speaker:
    - { op: add, path: /metadata/labels/helm.toolkit.fluxcd.io~1name, value: lb }
    - { op: add, path: /metadata/labels/helm.toolkit.fluxcd.io~1namespace, value: flux-system }
    - { op: add, path: /metadata/labels/helm.sh~1chart, value: metallb-1.2.2-deploy.def }
    - { op: add, path: /metadata/labels/app.kubernetes.io~1version, value: 1.2.2-deploy.def }
    - { op: add, path: /spec/template/spec/containers/0/image, value: 'registry.example.com/own/speaker:1.2.2-deploy.def' }
