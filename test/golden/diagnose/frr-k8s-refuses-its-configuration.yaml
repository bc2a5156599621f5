# That is known at once, however old the sessions' state is.
base: healthy-bgp
answers views * sessions:
  - { peer: tor, state: unknown, why: different asns for the same VRF, cause: configurationRefused, mayBeOld: true, notSent: [] }
