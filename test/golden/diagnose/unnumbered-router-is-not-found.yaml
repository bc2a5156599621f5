base: healthy-bgp
cluster snapshot peers tor spec: { myASN: 64512, peerASN: 64513, interface: eth9 }
answers views * sessions: [{ peer: tor, address: eth9, state: idle, why: Address family activated, notSent: [] }]
cluster pods speaker-node1 spec containers speaker env: [{ name: METALLB_BGP_TYPE, value: frr-k8s }]
