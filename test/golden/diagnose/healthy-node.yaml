base: healthy-layer2
about: node node2
