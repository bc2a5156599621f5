base: sessions-with-default-gateways
answers views * sessions:
  - { peer: tor, state: idle, cause: noGateway, why: the node has no IPv4 default route with a gateway, notSent: [] }
