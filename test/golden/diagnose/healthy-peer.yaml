base: healthy-layer2
about: peer tor
