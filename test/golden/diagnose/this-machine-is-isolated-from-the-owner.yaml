base: switch-isolates-client-and-owner
probes roundTrips: [{ node: node2, host: 192.168.10.2, address: 192.168.10.200, answersNode: false }]
clientConnections: [{ address: 192.168.10.200, port: 80, why: no answer }]
