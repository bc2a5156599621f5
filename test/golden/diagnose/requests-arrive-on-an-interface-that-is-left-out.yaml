base: filter-on-the-owner-drops-arp-requests
answers views node2 verdict layer2 interfaces: [mgmt0]
