base: healthy-bgp
client: 203.0.113.7
probes answers * reach: [{ to: client, address: 203.0.113.7, interface: eth0, gateway: 192.168.10.1, answersPing: true }]
probes roundTrips: [{ node: node1, host: 203.0.113.7, address: 203.0.113.0, answersNode: true }]
