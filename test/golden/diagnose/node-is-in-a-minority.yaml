base: healthy-node
states node2 speaker minority: { seen: 1, expected: 3 }
states node2 speaker members: [node2]
