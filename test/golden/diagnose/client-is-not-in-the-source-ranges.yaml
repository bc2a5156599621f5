base: service-lets-in-some-clients
client: 203.0.113.7
