base: sessions-with-default-gateways
answers views node1 sessions:
  - { peer: tor, state: established, address: 10.1.0.1, gateway: 10.1.0.1, localAddress: 10.1.0.11, notSent: [] }
  - { peer: tor, state: active, address: 10.2.0.1, gateway: 10.2.0.1, cause: connectionRefused, notSent: [] }
