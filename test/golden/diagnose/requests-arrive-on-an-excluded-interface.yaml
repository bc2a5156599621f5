base: filter-on-the-owner-drops-arp-requests
probes answers * interfaces eth0 isExcluded: true
