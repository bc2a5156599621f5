base: dhcp-no-node-has-the-interface
cluster dhcpLeases web.default status:
  node: node1
  reason: NoOffer
  message: "no DHCP server offers an address: it is not reachable, has none left, or ignores this client"
