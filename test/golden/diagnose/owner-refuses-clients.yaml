base: healthy-layer2
probes attempts * answer: refused
probes traced: null
