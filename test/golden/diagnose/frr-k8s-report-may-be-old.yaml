base: healthy-bgp
answers views * sessions: [{ peer: tor, state: active, mayBeOld: true, notSent: [] }]
