base: healthy-layer2
probes: null
cluster l2Statuses: []
answers views node2 verdict layer2 announces: false
answers views node2 verdict layer2 reasons: [{ code: noMatchingAdvertisement, message: no L2Advertisement selects node node2 }]
