base: api-server-refuses-the-tokens
about: node node2
states: []
