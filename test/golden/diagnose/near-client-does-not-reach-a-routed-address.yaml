base: healthy-bgp
client: 192.168.10.2
probes answers * reach: [{ to: client, address: 192.168.10.2, interface: eth0, answersPing: true }]
probes roundTrips: [{ node: node1, host: 192.168.10.2, address: 203.0.113.0, answersNode: true }]
