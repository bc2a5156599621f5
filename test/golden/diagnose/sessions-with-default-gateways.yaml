base: healthy-bgp
cluster snapshot peers tor spec peerAddress: null
cluster snapshot peers tor metadata annotations: { metallb.io/peer-from: default-gateways }
answers views node1 sessions:
  - { peer: tor, state: established, address: 10.1.0.1, gateway: 10.1.0.1, localAddress: 10.1.0.11, notSent: [] }
  - { peer: tor, state: established, address: 10.2.0.1, gateway: 10.2.0.1, localAddress: 10.2.0.11, notSent: [] }
