base: healthy-layer2
cluster backends web-1 metadata annotations: { metallb.io/address-pool: routed }
