base: healthy-traced
probes answers node1 neighbors 0 answers: [{ mac: 02:00:00:00:00:12, node: node2 }, { mac: 02:00:00:00:00:01 }]
