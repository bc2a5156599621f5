base: healthy-layer2
cluster services web spec loadBalancerSourceRanges: [10.0.0.0/8, " 198.51.100.0/24"]
