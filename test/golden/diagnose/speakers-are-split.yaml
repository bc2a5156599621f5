# Nothing says why they do not see each other.
base: healthy-layer2
answers views node1 verdict layer2 announces: true
answers views node1 speaker members: [node1, node3]
answers views node3 speaker members: [node1, node3]
answers views node2 speaker members: [node2]
answers views node1 refusedPackets: [{ protocol: memberlist, code: TRUNCATED, from: 192.168.10.99 }]
