# Flux has an earlier release of our chart, whose values pin an image.
args: --switch
parts: [former-release, chart]
history:
  - revision: 1
    status: deployed
    chart: metallb-1.2.2
    values: { highAvailability: true, speaker: { image: { repository: registry.example.com/lb/speaker, tag: 1.2.2 } } }
edits:
  DaemonSet speaker:
    - { op: add, path: /metadata/labels/helm.toolkit.fluxcd.io~1name, value: lb }
    - { op: add, path: /metadata/labels/helm.toolkit.fluxcd.io~1namespace, value: flux-system }
    - { op: add, path: /metadata/labels/helm.sh~1chart, value: metallb-1.2.2 }
    - { op: add, path: /metadata/labels/app.kubernetes.io~1version, value: 1.2.2 }
    - { op: add, path: /spec/template/spec/containers/0/image, value: 'registry.example.com/lb/speaker:1.2.2' }
