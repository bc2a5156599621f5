base: healthy-bgp
cluster pods speaker-node1 spec containers speaker env: [{ name: METALLB_BGP_TYPE, value: frr-k8s }]
answers views * sessions: [{ peer: tor, address: 192.168.10.1, state: active, mayBeOld: true, notSent: [] }]
clues frr:
  - node: node1
    sessions: [ ]
  - node: node2
    sessions: [ ]
  - node: node3
    sessions: [ ]
clues frrAdditions: [{ key: network/own-rules, isRaw: true, nodes: [node1, node2, node3] }]
