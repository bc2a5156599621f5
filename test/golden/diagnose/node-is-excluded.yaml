base: healthy-node
cluster snapshot nodes node2 metadata labels node.kubernetes.io/exclude-from-external-load-balancers: ""
