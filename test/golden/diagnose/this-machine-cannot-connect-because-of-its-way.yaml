base: client-replies-only-to-the-node
clientConnections: [{ address: 192.168.10.200, port: 80, why: no answer }]
