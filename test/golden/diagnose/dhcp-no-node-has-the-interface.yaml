base: new-service
cluster snapshot pools lan metadata annotations: { metallb.io/dhcp-interface: eth0 }
cluster dhcpLeases:
  - metadata: { name: web.default, namespace: metallb-system }
    spec: { service: default/web, pool: lan, interface: eth0, clientID: metallb/default/web, hostName: web-default, mac: "02:5e:11:c4:09:7a" }
