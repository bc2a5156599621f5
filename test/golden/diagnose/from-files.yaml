# Files without speakers: decisions are calculated, and nothing is tested.
base: healthy-layer2
isLive: false
answers views: []
probes: null
cluster l2Statuses: []
