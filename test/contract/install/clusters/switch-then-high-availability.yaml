# The run after a switch from manifests.
args: --set highAvailability=true
parts: [former]
objects:
  - kind: ControllerRevision
    metadata: { name: speaker-abc, namespace: metallb-system, labels: { app: metallb, component: speaker } }
    revision: 4
edits:
  DaemonSet speaker:
    - { op: add, path: /metadata/labels/app.kubernetes.io~1managed-by, value: metallb-deploy }
    - { op: replace, path: /spec/template/spec/containers/0/image, value: 'metallb.invalid/speaker:0.9.0-deploy.123' }
    - { op: remove, path: /spec/template/spec/containers/0/args/0 }
  Deployment controller:
    - { op: add, path: /metadata/annotations, value: { deployment.kubernetes.io/revision: '3' } }
    - { op: replace, path: /spec/template/spec/containers/0/image, value: 'metallb.invalid/controller:0.9.0-deploy.123' }
    - { op: remove, path: /spec/template/spec/containers/0/args/0 }
    - { op: add, path: /spec/template/spec/priorityClassName, value: metallb-system-controller }
