base: healthy-layer2
probes answers node1 neighbors 0 answers second: { mac: "02:00:00:00:00:13", node: node3 }
