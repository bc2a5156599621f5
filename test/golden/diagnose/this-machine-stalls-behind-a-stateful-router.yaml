base: near-client-does-not-reach-a-routed-address
clientConnections: [{ address: 203.0.113.0, port: 80, reaction: ignores }]
