base: healthy-bgp
probes: null
answers views * sessions:
  - { peer: tor, state: idle, cause: badIdentifier, why: got BGP notification code 0x0203, notSent: [] }
