base: client-replies-to-the-address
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
