base: healthy-bgp
probes viaRouters: [{ via: 192.168.10.1, address: 203.0.113.0, port: 80, answer: returned, from: node1, through: tor }]
