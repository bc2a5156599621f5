# Written by tools/generate/manifests.ts from deploy/helm/metallb; change it there.
- op: add
  path: /spec/template/spec/containers/0/args/-
  value: --avoid-dead-nodes-port=7949
