# The other pools are not meant for the Service, and are not the cause.
base: new-service
cluster snapshot pools lan metadata name: vlan
cluster snapshot pools vlan spec addresses: [192.168.10.201/32]
