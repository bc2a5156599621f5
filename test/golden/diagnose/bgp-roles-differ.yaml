base: healthy-bgp
probes: null
answers views * sessions:
  - { peer: tor, state: idle, cause: roleMismatch, why: got BGP notification code 0x020b, notSent: [] }
