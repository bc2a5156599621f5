base: peer-selects-other-nodes
about: peer tor
