base: healthy-layer2
about: config
