base: client-replies-to-nobody
probes gatewayTrips: [{ node: node2, host: 192.168.10.1, address: 192.168.10.200, answersNode: true }]
