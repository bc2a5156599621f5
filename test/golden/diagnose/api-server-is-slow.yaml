base: healthy-layer2
clues slowApiServerMs: 3240
