base: frr-k8s-is-silent-and-the-router-refuses
clues routerTests * routers 0: { peer: tor, address: 192.168.10.1, source: 192.168.10.9, answer: noSource, synLeaves: false }
