base: healthy-layer2
cluster services web metadata annotations: { metallb.io/loadbalancerIPs: 192.168.10.209 }
