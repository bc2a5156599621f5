base: service-lets-in-some-clients
client: 2001:db8::7
