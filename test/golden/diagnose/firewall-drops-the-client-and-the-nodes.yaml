base: firewall-bans-the-client-on-one-interface
probes traced 0 fates: [{ count: 48, end: node, node: node2, interface: eth0, source: 192.168.10.11 }]
probes traced 2 fates: [{ count: 48, end: node, node: node2, interface: eth0, source: 192.168.10.13 }]
