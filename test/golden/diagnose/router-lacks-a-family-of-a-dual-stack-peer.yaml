base: no-peer-takes-the-ipv6-address-of-a-dual-stack-service
cluster snapshot peers tor spec dualStackAddressFamily: true
answers views * sessions 0 notSent: ["2001:db8:4::/128: the peer does not offer IPv6 unicast"]
