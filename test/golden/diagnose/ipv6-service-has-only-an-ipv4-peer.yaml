base: no-peer-takes-the-ipv6-address-of-a-dual-stack-service
answers views * verdict bgp prefixes: ["2001:db8:4::/128"]
answers views * verdict bgp warnings: [{ code: noPeerForFamily, message: no peer takes IPv6 }]
answers views * sessions: []
