base: healthy-layer2
answers views node2: null
answers silent: [{ node: node2, error: Opening handshake has timed out, isUnreachable: true }]
probes answers node2: null
probes attempts * loses: 1500
probes traced: null
