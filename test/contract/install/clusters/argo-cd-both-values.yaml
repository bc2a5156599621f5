# Argo CD ignores the values as text beside an object of values. The user has chosen the priority.
args: --switch --dry-run --set speaker.prioritize=false
parts: [former-rendered, chart]
objects:
  - kind: Application
    metadata: { name: lb, namespace: argocd }
    spec:
      source:
        chart: metallb
        repoURL: https://metallb.github.io/metallb
        targetRevision: 0.15.2
        helm: { values: 'ignored: true', valuesObject: { speaker: { frr: { enabled: true } } } }
