base: healthy-bgp
probes: null
answers views * sessions:
  - { peer: tor, state: idle, cause: notStarted, why: the node has no interface eth7, notSent: [] }
