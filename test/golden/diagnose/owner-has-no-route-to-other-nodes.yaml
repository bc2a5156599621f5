base: healthy-layer2
probes answers node2 connections 0: { address: 192.168.10.200, port: 80, to: address, isOpen: false, why: no answer }
probes answers node2 connections 2: { address: 10.244.1.2, port: 8080, to: endpoint, on: node1, isOpen: false, why: no route }
probes answers node2 connections 4: { address: 10.244.3.2, port: 8080, to: endpoint, on: node3, isOpen: false, why: no route }
probes traced: null
