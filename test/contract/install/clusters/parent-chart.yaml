# MetalLB is a dependency of the user's chart, Cilium replaces kube-proxy, and the nodes cannot reach the release.
args: --switch --registry mirror.example.com --images ARCHIVE
isSubchart: true
parts: [former-release, chart]
objects:
  - { kind: Pod, metadata: { name: cilium-1, namespace: kube-system, labels: { k8s-app: cilium } } }
  - { kind: ConfigMap, metadata: { name: cilium-config, namespace: kube-system }, data: { kube-proxy-replacement: 'true' } }
