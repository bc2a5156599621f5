base: service-lets-in-some-clients
client: 198.51.100.7
