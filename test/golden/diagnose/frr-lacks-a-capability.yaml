base: frr-crashes
cluster pods speaker-node1 spec containers frr: { name: frr, securityContext: { capabilities: { add: [NET_ADMIN, NET_RAW] } } }
