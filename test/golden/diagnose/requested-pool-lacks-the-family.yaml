base: new-service
cluster services web metadata annotations: { metallb.io/address-pool: six }
