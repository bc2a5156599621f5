base: speakers-select-no-node
about: node node1
states: []
probes: null
