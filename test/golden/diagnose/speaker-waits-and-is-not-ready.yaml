base: healthy-layer2
cluster pods speaker-node1 status conditions: [{ type: Ready, status: "False" }]
cluster pods speaker-node1 status containerStatuses speaker ready: false
answers views node1 speaker waiting: waiting for the first list of bgppeers
