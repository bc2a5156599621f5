base: arp-replies-are-lost
answers views node2 verdict layer2 interfaces: [mgmt0]
probes arrived: { 192.168.10.200: 0 }
