base: dhcp-no-node-has-the-interface
cluster dhcpLeases: null
cluster missing: [dhcpleases]
