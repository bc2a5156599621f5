# Another program uses memberlist too. The same number with TCP, or in a Pod that has ended, does not count.
args: --addresses 192.0.2.240/29
parts: [node, chart-with-pool]
objects:
  - { kind: Pod, metadata: { name: tcp, namespace: logs }, spec: { nodeName: node1, containers: [{ ports: [{ hostPort: 7946 }] }] } }
  - kind: Pod
    metadata: { name: ended, namespace: logs }
    spec: &spec { nodeName: node1, containers: [{ ports: [{ containerPort: 80, hostPort: 7946, protocol: UDP }] }] }
    status: { phase: Succeeded }
  - { kind: Pod, metadata: { name: loki, namespace: logs }, spec: *spec }
