base: healthy-layer2
answers views node2 verdict layer2 interfaces: [mgmt0, eth0]
answers views node1 verdict layer2 interfaces: [mgmt0]
