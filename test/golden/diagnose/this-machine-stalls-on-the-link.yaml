base: client-replies-to-the-address
clientConnections: [{ address: 192.168.10.200, port: 80, reaction: ignores }]
