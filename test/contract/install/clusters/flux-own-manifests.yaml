# Flux has our earlier manifests, with high availability but without the node agent, and without our class.
args: --yes --switch
parts: [former]
edits:
  Deployment controller: [{ op: add, path: /spec/template/spec/containers/0/args/-, value: --fast-endpoint-removal=true }]
  DaemonSet speaker:
    - { op: add, path: /metadata/labels/kustomize.toolkit.fluxcd.io~1name, value: metallb }
    - { op: replace, path: /spec/template/spec/containers/0/image, value: 'registry.example.com/lb/speaker:1.2.2' }
    - { op: add, path: /spec/template/spec/containers/0/ports, value: [{ name: heartbeat, containerPort: 7947, protocol: UDP }] }
