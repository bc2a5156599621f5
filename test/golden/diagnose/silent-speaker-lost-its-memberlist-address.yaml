# The API server forwards queries to the lost address, so only the speaker's event tells.
base: healthy-layer2
answers views node3: null
answers silent: [{ node: node3, error: "connect EHOSTUNREACH 192.168.10.13:9120", isUnreachable: true }]
clues withoutAddress: [speaker-node3]
