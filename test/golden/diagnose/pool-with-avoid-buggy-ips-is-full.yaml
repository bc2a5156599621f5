base: requested-pool-is-full
cluster snapshot pools vlan spec addresses: [192.168.10.201/32, 192.168.11.0/32]
cluster snapshot pools vlan spec avoidBuggyIPs: true
