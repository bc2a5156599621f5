base: frr-k8s-is-silent-and-the-router-refuses
cluster pods speaker-node1 spec containers speaker env: [{ name: METALLB_BGP_TYPE, value: frr-k8s }]
clues routerTests * routers 0 answer: open
