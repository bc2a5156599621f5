base: client-replies-to-pings-and-sends-no-reset
captured:
  seconds: 5
  silent: []
  answers:
    - node: node1
      neighbors: []
      clients: []
    - node: node2
      neighbors: []
      clients: []
