# Recorded in the lab.

base: healthy-layer2
probes answers node1 neighbors: [ { ip: 192.168.10.200, interface: eth0, onLink: true, answers: [] } ]
probes answers node1 tracked count: 248
probes answers node2 requests 192.168.10.200: 24
probes answers node2 tracked count: 249
probes answers node3 neighbors: [ { ip: 192.168.10.200, interface: eth0, onLink: true, answers: [] } ]
probes answers node3 tracked count: 229
probes attempts: []
probes arrived: { 192.168.10.200: 3 }
probes traced: null
