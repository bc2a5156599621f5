base: healthy-layer2
probes answers * hasReturnPath: true
probes roundTrips: []
