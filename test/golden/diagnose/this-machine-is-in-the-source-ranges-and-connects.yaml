base: client-is-in-the-source-ranges
clientConnections: [{ address: 192.168.10.200, port: 80, reaction: answers }]
