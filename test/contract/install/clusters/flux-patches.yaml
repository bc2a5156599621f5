# Patches of the user's set the speakers' arguments, placement, limits and a secret. None of that is printed or written.
args: --yes --switch --pull-secret
parts: [former]
edits:
  Deployment controller: [{ op: add, path: /spec/template/spec/containers/0/args/-, value: --log-level=info }]
  DaemonSet speaker:
    - { op: add, path: /metadata/labels/kustomize.toolkit.fluxcd.io~1name, value: metallb }
    - { op: add, path: /spec/template/spec/nodeSelector/edge, value: 'on' }
    - { op: add, path: /spec/template/spec/imagePullSecrets, value: [{ name: own }] }
    - { op: replace, path: /spec/template/spec/containers/0/image, value: 'mirror.example.com/speaker:v0.15.2' }
    - { op: replace, path: /spec/template/spec/containers/0/args, value: [--port=7472, --log-level=info, --ml-bindport=7000] }
    - { op: add, path: /spec/template/spec/containers/0/resources, value: { limits: { cpu: 200m } } }
    - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: METALLB_ML_SECRET_KEY, value: hunter2 } }
