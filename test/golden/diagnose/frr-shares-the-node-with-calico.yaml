base: router-is-silent
cluster pods speaker-node1 spec containers speaker env: [{ name: METALLB_BGP_TYPE, value: frr-k8s }]
clues routerTests: [{ node: node1, bfd: [], routers: [], connected: [192.168.10.1] }]
answers views * sessions 0 address: 192.168.10.1
