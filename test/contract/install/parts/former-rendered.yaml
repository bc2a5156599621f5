# Argo CD has rendered the other MetalLB from its chart, in FRR mode.
parts: [former]
edits:
  DaemonSet speaker:
    - { op: add, path: /metadata/annotations, value: { argocd.argoproj.io/tracking-id: 'lb:apps/DaemonSet:metallb-system/speaker' } }
    - { op: add, path: /metadata/labels/helm.sh~1chart, value: metallb-0.15.2 }
    - { op: add, path: /spec/template/spec/containers/0/env/-, value: &frr { name: METALLB_BGP_TYPE, value: frr } }
  Pod speaker-1:
    - { op: add, path: /metadata/labels/app.kubernetes.io~1instance, value: lb }
    - { op: add, path: /spec/containers/0/env, value: [*frr] }
