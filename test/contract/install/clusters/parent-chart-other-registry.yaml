# Our chart is a dependency of the user's, and moves to another registry.
args: --switch --dry-run --registry mirror.example.com --images ARCHIVE
isSubchart: true
parts: [former-release, chart]
edits:
  DaemonSet speaker:
    - { op: add, path: /metadata/labels/helm.sh~1chart, value: metallb-1.2.2-deploy.def }
    - { op: add, path: /metadata/labels/app.kubernetes.io~1version, value: 1.2.2-deploy.def }
    - { op: add, path: /spec/template/spec/containers/0/image, value: 'registry.example.com/own/speaker:1.2.2-deploy.def' }
