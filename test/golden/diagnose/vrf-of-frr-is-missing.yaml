base: frr-k8s-is-silent-and-the-router-refuses
cluster pods speaker-node1 spec containers speaker env: [{ name: METALLB_BGP_TYPE, value: frr-k8s }]
cluster snapshot peers tor spec vrf: red
clues routerTests * routers 0: { peer: tor, address: 192.168.10.1, answer: noDevice, synLeaves: false }
