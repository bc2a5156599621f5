base: new-service
cluster services web spec loadBalancerClass: example.com/other
