base: healthy-layer2
probes answers * neighbors 0 onLink: false
