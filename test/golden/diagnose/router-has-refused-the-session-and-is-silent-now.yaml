base: healthy-bgp
answers views * sessions:
  - peer: tor
    address: 192.168.10.1
    state: connect
    cause: refusedByRouter
    notification: got BGP notification code 0x0602 (Administrative Shutdown)
    notSent: []
clues routerTests: [{ node: node1, bfd: [], routers: [{ peer: tor, address: 192.168.10.1, answer: none }] }]
