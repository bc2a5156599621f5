base: healthy-node
cluster snapshot nodes node2 metadata labels metallb.io/drain: "true"
