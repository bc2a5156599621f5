# The Application names a chart in Git, and this machine has no Helm.
args: --switch
noHelm: this needs helm 3.14 or newer, and found none
parts: [former-rendered]
objects:
  - { kind: Application, metadata: { name: lb, namespace: argocd }, spec: { source: { path: lb } }, status: { sourceType: Helm } }
