base: client-answers-every-node
probes answers * reach 0 answersPing: false
probes roundTrips: [{ node: node2, host: 198.51.100.7, address: 192.168.10.200, answersNode: false }]
