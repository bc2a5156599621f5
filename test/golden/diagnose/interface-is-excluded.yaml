base: arp-replies-are-lost
probes answers * interfaces eth0 isExcluded: true
probes arrived: { 192.168.10.200: 0 }
