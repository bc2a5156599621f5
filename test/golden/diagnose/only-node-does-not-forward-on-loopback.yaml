# Forwarding is set for each interface, and there is no other node whose address could be the control.
base: only-node
client: 198.51.100.7
probes traced:
  - { kind: client, from: node2, through: node2, source: 198.51.100.7, address: 192.168.10.200, port: 80, protocol: TCP, count: 8,
      fates: [{ count: 8, end: node, node: node2, interface: lo, obstacle: { why: notForwarding, to: 10.244.2.2 } }] }
