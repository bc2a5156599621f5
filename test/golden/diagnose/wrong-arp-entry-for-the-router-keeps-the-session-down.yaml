base: owner-has-a-wrong-arp-entry-for-the-gateway
answers views node2 verdict bgp: { node: node2, announces: true, reasons: [], warnings: [], prefixes: [192.168.10.200/32], peers: [tor] }
answers views node2 sessions: [{ peer: tor, state: connect, why: the peer did not answer in time, notSent: [] }]
