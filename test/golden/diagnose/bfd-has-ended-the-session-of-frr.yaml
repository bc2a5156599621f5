base: router-knows-the-node-and-closes
cluster pods speaker-node1 spec containers speaker env: [{ name: METALLB_BGP_TYPE, value: frr-k8s }]
answers views * sessions 0 why: BFD down received
clues routerTests * routers 0 answer: open
