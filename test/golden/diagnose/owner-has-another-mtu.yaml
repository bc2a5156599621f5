base: healthy-layer2
probes answers node2 interfaces eth0 mtu: 1400
probes attempts * loses: 1500
