# The Application has its values as text, and no BGPPeer needs its FRR.
args: --switch --set speaker.logLevel=debug
parts: [former-rendered, chart]
objects:
  - kind: Application
    metadata: { name: lb, namespace: argocd }
    spec: { sources: [{ ref: values }, { chart: metallb, helm: { values: 'speaker: {}' } }] }
