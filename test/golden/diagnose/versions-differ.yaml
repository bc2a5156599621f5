base: healthy-layer2
cluster pods speaker-node3 spec containers 0 image: metallb:v0.1.0
