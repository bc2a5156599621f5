# A HelmChart of k3s, a mirror, no high availability, and a value with a password that the chart refuses.
args: --switch --set highAvailability=false --set configuration.bgpPeers.router.spec.password=secret --images mirror.example.com
chartRefusal: the chart refuses a value
parts: [former-release]
objects:
  - { kind: HelmChart, metadata: { name: metallb, namespace: kube-system } }
