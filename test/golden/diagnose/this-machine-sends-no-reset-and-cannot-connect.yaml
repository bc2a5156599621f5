base: client-replies-to-pings-and-sends-no-reset
clientConnections: [{ address: 192.168.10.200, port: 80, why: no answer }]
