base: client-replies-to-the-address
probes traced:
  - { from: node2, source: 198.51.100.7, count: 12, through: node2, kind: client,
      via: 192.168.10.200, address: 192.168.10.200, port: 80, protocol: TCP,
      fates: [{ count: 12, end: passed, node: node2, interface: eth0, to: { address: 10.244.2.2, port: 8080 } }] }
