# Only the images were replaced so far. The HelmChart keeps a failed release already.
args: --switch --dry-run
parts: [former-release, chart]
history:
  - revision: 1
    status: deployed
    chart: metallb-0.15.2
    values: { speaker: { logLevel: warn, image: { repository: metallb.invalid/speaker, tag: 1.2.2-deploy.def, pullPolicy: Never } } }
objects:
  - kind: HelmChart
    metadata: { name: metallb, namespace: kube-system }
    spec: { repo: 'https://metallb.github.io/metallb', chart: metallb, version: 0.15.2, failurePolicy: abort }
edits:
  DaemonSet speaker:
    - { op: add, path: /spec/template/spec/containers/0/image, value: 'metallb.invalid/speaker:1.2.2-deploy.def' }
