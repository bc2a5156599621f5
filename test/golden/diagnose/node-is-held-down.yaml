base: healthy-node
states node2 speaker held: [node2]
