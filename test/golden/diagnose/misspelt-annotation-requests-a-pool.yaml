base: healthy-layer2
cluster services web metadata annotations: { metallb.io/adress-pool: routed }
