base: healthy-traced
probes answers node2 connections:
  - { address: 10.244.1.2, port: 8080, to: endpoint, on: node1, isOpen: false, why: no answer, leavesBy: tailscale0 }
  - { address: 10.244.2.2, port: 8080, to: endpoint, on: node2, isOpen: true, interface: cni0 }
  - { address: 10.244.3.2, port: 8080, to: endpoint, on: node3, isOpen: false, why: no answer, leavesBy: tailscale0 }
probes traced:
  - { from: node1, source: 192.168.10.11, count: 48, through: node2, kind: node,
      via: 192.168.10.200, address: 192.168.10.200, port: 80, protocol: TCP,
      fates: [
        { count: 31, end: node, node: node2, interface: eth0, source: 192.168.10.11 },
        { count: 17, end: passed, node: node2, to: { address: 10.244.2.2, port: 8080 } },
      ] }
