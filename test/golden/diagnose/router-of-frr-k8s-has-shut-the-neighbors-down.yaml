base: router-of-frr-k8s-has-closed-its-port
clues routerTests * routers 0: { peer: tor, address: 192.168.10.1, source: 192.168.10.11, answer: closed }
