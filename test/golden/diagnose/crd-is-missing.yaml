base: healthy-layer2
cluster missing: [communities]
