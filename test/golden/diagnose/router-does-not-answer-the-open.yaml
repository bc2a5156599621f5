base: healthy-bgp
probes: null
answers views * sessions:
  - { peer: tor, state: open sent, cause: openUnanswered, why: hold timer expired, notSent: [] }
