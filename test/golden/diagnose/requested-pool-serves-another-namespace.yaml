base: new-service
cluster services web metadata annotations: { metallb.io/address-pool: routed }
cluster snapshot pools routed spec serviceAllocation: { namespaces: [shop] }
