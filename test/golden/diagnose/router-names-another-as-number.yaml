base: the-as-number-of-the-router-is-wrong
answers views * sessions * notifiedBy: node
clues routerTests: [{ node: node1, bfd: [], routers: [{ peer: tor, address: 192.168.10.1, answer: open, routerAsn: 64513 }] }]
