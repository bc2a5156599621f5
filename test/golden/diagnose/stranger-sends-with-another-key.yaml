# All speakers see each other, so their keys are the same.
base: healthy-layer2
answers views node1 refusedPackets: [{ protocol: memberlist, code: BAD_KEY, from: 192.168.10.99 }]
