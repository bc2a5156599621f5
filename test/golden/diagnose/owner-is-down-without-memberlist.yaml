base: healthy-layer2
probes: null
answers views node2: null
answers views * speaker members: null
cluster pods speaker-node2 status: { phase: Failed }
