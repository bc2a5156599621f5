# The speaker does not report the lost address.
base: speakers-are-split
cluster snapshot nodes node2 status addresses: [{ type: InternalIP, address: 192.168.10.42 }]
