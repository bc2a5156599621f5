base: client-replies-only-to-the-node
probes gatewayTrips: [{ node: node2, host: 192.168.10.1, address: 192.168.10.200, arrivedOn: node2, answersNode: true }]
