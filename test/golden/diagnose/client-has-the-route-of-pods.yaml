base: client-is-in-the-pod-range
cluster snapshot nodes * spec podCIDRs: null
probes answers node2 reach 0 gateway: 192.168.10.13
