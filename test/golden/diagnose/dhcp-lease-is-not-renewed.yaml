base: healthy-layer2
cluster snapshot pools lan metadata annotations: { metallb.io/dhcp-interface: eth0 }
cluster dhcpLeases:
  - metadata: { name: web.default, namespace: metallb-system }
    spec: { service: default/web, pool: lan, interface: eth0, clientID: metallb/default/web, hostName: web-default, mac: "02:5e:11:c4:09:7a" }
    status:
      node: node1
      address: 192.168.10.200
      server: 192.168.10.1
      serverMAC: "02:00:00:00:00:01"
      renewedAt: "2026-01-01T00:00:00Z"
      renewAt: "2026-01-01T12:00:00Z"
      rebindAt: "2026-01-01T21:00:00Z"
      expiresAt: "2026-01-02T00:00:00Z"
      reason: NotRenewed
      message: "the DHCP lease of 192.168.10.200 from 192.168.10.1 could not be renewed: the Service loses the address at 2026-01-02T00:00:00Z"
