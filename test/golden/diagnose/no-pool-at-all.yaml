base: new-service
cluster snapshot pools: []
