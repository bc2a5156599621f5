base: healthy-bgp
cluster snapshot peers tor spec vrf: red
answers views * sessions: [{ peer: tor, state: active, why: 'setsockopt: ENODEV', cause: deviceMissing, notSent: [] }]
