# The Pods declare the port.
base: healthy-layer2
probes answers * connections 2 isOpen: false
probes answers * connections 3 isOpen: false
probes answers * connections 4 isOpen: false
probes answers * connections * why: connection refused
probes traced:
  - { via: 192.168.10.200, source: 192.168.10.11, address: 192.168.10.200, port: 80, protocol: TCP, count: 48, from: node1, through: node2, kind: node,
      fates: [
        { count: 16, end: pod, node: node1, rejection: reset, to: { address: 10.244.1.2, port: 8080 } },
        { count: 16, end: pod, node: node2, rejection: reset, to: { address: 10.244.2.2, port: 8080 } },
        { count: 16, end: pod, node: node3, rejection: reset, to: { address: 10.244.3.2, port: 8080 } },
      ] }
