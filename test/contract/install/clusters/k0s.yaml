# k0s manages the Helm release.
args: --switch
parts: [former-release, chart]
objects:
  - kind: Chart
    metadata: { name: k0s-addon-chart-metallb, namespace: kube-system }
    spec: { releaseName: metallb, namespace: metallb-system, chartName: metallb/metallb, version: 0.15.2, timeout: 0s }
