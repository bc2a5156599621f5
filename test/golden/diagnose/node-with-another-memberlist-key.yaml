base: healthy-layer2
about: node node2
states node2 speaker members: [node2]
states node2 refusedPackets: [{ protocol: memberlist, code: NOT_ENCRYPTED, from: "192.168.10.11:40122" }]
