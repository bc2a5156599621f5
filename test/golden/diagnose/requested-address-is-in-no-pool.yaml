base: new-service
cluster services web spec loadBalancerIP: 198.51.100.9
