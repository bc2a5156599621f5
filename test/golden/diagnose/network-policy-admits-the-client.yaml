base: network-policy-admits-some-clients
client: 198.51.100.7
