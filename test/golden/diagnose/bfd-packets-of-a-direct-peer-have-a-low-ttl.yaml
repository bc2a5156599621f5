base: healthy-bgp
answers views node1 sessions 0: { peer: tor, state: established, notSent: [], bfd: down, bfdLowTtl: { ttl: 254, least: 255 } }
