# A HelmChart of k3s, a mirror, no high availability, and a value with a password.
args: --switch --set highAvailability=false --set configuration.bgpPeers.router.spec.password=secret --images mirror.example.com
parts: [former-release, chart]
objects:
  - kind: HelmChart
    metadata: { name: metallb, namespace: kube-system }
    spec: { repo: 'https://metallb.github.io/metallb', chart: metallb, version: 0.15.2 }
