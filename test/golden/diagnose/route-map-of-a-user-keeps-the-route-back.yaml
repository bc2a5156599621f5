base: healthy-bgp
cluster pods speaker-node1 spec containers speaker env: [{ name: METALLB_BGP_TYPE, value: frr-k8s }]
answers views * sessions * address: 192.168.10.1
clues frr:
  - node: node1
    sessions: [{ address: 192.168.10.1, vrf: default, state: established, withheld: [{ prefix: 203.0.113.0/32, reason: filtered }] }]
  - node: node2
    sessions: [{ address: 192.168.10.1, vrf: default, state: established, withheld: [{ prefix: 203.0.113.0/32, reason: filtered }] }]
  - node: node3
    sessions: [{ address: 192.168.10.1, vrf: default, state: established, withheld: [{ prefix: 203.0.113.0/32, reason: filtered }] }]
clues frrAdditions: [{ key: network/own-rules, isRaw: true, nodes: [node1, node2, node3] }]
