# Written by tools/generate/manifests.ts from deploy/helm/metallb; change it there.
- op: add
  path: /spec/template/spec/containers/0/args/-
  value: --keep-connections-port=7948
