base: healthy-layer2
probes answers node2 reach:
  - { to: default, address: 198.51.100.1, interface: eth0, gateway: 192.168.10.99, isNextHopMissing: true }
