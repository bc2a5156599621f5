base: owner-bans-the-client
probes answers node2 reach 0 gateway: 192.168.10.3
