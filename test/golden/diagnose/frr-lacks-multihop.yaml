base: router-is-two-hops-away
cluster pods speaker-node1 spec containers speaker env: [{ name: METALLB_BGP_TYPE, value: frr-k8s }]
