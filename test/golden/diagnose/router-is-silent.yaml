base: healthy-bgp
answers views * sessions: [{ peer: tor, state: connect, why: the peer did not answer in time, notSent: [] }]
