base: router-does-not-forward
client: 198.51.100.7
