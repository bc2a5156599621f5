# No other node can send an ARP request.
base: healthy-layer2
probes answers node1: null
probes answers node3: null
probes attempts: []
probes traced: null
