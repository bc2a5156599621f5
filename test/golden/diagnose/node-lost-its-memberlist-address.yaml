base: healthy-layer2
about: node node2
states node2 speaker members: [node2]
states node2 lostAddress: 192.168.10.12
