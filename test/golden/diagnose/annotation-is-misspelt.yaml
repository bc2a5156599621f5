base: from-files
cluster services web metadata annotations: { metallb.io/adress-pool: routed }
