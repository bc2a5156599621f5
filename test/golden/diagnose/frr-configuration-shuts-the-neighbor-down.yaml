base: healthy-bgp
answers views * sessions:
  - peer: tor
    state: idle
    why: another FRRConfiguration shuts the neighbor down in the node's FRR
    cause: shutDownHere
    notSent: []
