base: peer-of-frr-lacks-multihop
clues routerTests node1 routers * answer: none
clues routerTests node1 reach: [{ to: router, address: 192.168.10.1, interface: eth0, isNextHopMissing: true }]
