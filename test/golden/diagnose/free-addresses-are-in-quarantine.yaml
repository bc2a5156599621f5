base: new-service
cluster services web status conditions:
  - type: metallb.io/AddressAllocated
    status: "False"
    reason: AllocationFailed
    message: "no available IPs (IPAddressPool metallb-system/lan: exhausted (1/31 ipv4 addresses in use, 30 reserved or in quarantine))"
cluster snapshot pools lan metadata annotations: { metallb.io/quarantine: 1h }
