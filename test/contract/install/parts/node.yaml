# One node, and kube-proxy's settings.
objects:
  - kind: Node
    metadata: { name: node1, labels: { kubernetes.io/os: linux } }
    status:
      allocatable: { cpu: '2', memory: 4Gi, pods: '110' }
      addresses: [{ type: InternalIP, address: 192.0.2.11 }]
      conditions: [{ type: Ready, status: 'True' }]
      nodeInfo: { architecture: amd64, osImage: Debian, containerRuntimeVersion: 'containerd://2.1.4' }
  - { kind: ConfigMap, metadata: { name: kube-proxy, namespace: kube-system }, data: { config.conf: 'mode: nftables' } }
  - { kind: Namespace, metadata: { name: default } }
