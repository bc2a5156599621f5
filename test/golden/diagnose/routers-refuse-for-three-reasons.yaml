base: healthy-bgp
answers views node1 sessions: [{ peer: tor, state: idle, cause: tooManyPrefixes, notSent: [] }]
answers views node2 sessions: [{ peer: tor, state: idle, cause: refusedByRouter, notSent: [] }]
answers views node3 sessions: [{ peer: tor, state: idle, cause: connectionRefused, notSent: [] }]
