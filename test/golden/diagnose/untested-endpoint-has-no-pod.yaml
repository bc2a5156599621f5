base: healthy-layer2
cluster backends web-3: null
probes answers * untested: [10.244.3.2]
