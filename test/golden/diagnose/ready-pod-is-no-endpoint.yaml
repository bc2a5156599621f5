base: healthy-layer2
probes: null
answers views: []
cluster l2Statuses: []
cluster endpointSlices * endpoints: []
