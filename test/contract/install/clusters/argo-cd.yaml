# The Application has its values as text, and no BGPPeer needs its FRR.
args: --yes --switch --set speaker.logLevel=debug
parts: [former-rendered, chart]
objects:
  - kind: Application
    metadata: { name: lb, namespace: argocd }
    spec:
      sources:
        - ref: other
        - { chart: metallb, repoURL: 'https://metallb.github.io/metallb', targetRevision: 0.15.2, helm: { values: 'speaker: { logLevel: warn }' } }
