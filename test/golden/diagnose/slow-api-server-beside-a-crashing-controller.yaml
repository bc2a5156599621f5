base: healthy-layer2
clues slowApiServerMs: 4000
cluster pods controller-0 status: { phase: Failed }
