base: healthy-bgp
cluster pods speaker-node1 spec containers speaker env: [{ name: METALLB_BGP_TYPE, value: frr-k8s }]
answers views * sessions: [{ peer: tor, address: 192.168.10.1, state: active, mayBeOld: true, notSent: [] }]
clues frr:
  - node: node1
  - node: node2
  - node: node3
