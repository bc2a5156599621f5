# Helm 4 applies the release on the server, and somebody has used kubectl set image and kubectl edit.
args: --yes
parts: [own-release]
applyMethod: ssa
edits:
  DaemonSet speaker:
    - { op: replace, path: /spec/template/spec/containers/0/args, value: [--log-level=info, --password=hunter2] }
    - { op: remove, path: /spec/template/spec/tolerations }
    - op: add
      path: /metadata/managedFields
      value:
        - { manager: helm, fieldsV1: { 'f:spec': { 'f:selector': {} } } }
        - manager: kubectl-edit
          fieldsV1: { 'f:spec': { 'f:template': { 'f:spec': { 'f:containers': { 'k:{"name":"speaker"}': { 'f:args': {} } } } } } }
