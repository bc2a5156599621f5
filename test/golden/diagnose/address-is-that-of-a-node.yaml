base: ipvs-answers-on-another-node
cluster snapshot nodes node3 status addresses 0 address: 192.168.10.200
