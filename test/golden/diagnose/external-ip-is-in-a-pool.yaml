base: healthy-layer2
cluster services web spec externalIPs: [192.168.10.225, 198.51.100.9]
