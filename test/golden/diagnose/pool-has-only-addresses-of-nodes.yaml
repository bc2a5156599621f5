base: new-service
cluster snapshot pools lan spec addresses: [192.168.10.11-192.168.10.13]
cluster snapshot pools lan status: { assignedIPv4: 0, assignedIPv6: 0 }
cluster services web spec ports 0 port: 22
