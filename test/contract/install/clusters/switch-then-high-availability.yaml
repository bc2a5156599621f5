# The run after a switch from manifests. The controllers have the class that 0.6.0 gave them.
args: --set highAvailability=true
parts: [former]
edits:
  DaemonSet speaker:
    - { op: add, path: /metadata/labels/app.kubernetes.io~1managed-by, value: metallb-deploy }
    - { op: replace, path: /spec/template/spec/containers/0, value: { name: speaker, image: 'metallb.invalid/speaker:0.6.0-deploy.123' } }
  Deployment controller:
    - { op: replace, path: /spec/template/spec/containers/0, value: { name: controller, image: 'metallb.invalid/controller:0.6.0-deploy.123' } }
    - { op: add, path: /spec/template/spec/priorityClassName, value: metallb-system-speaker }
