base: healthy-bgp
probes: null
answers views * sessions:
  - { peer: tor, state: idle, cause: noCommonFamily, why: got BGP notification code 0x0207, notSent: [] }
