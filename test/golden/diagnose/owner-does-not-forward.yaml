# It explains the lost test packet, and that others do not reach its Pod.
base: healthy-layer2
probes answers node2 interfaces eth0 isForwarding: false
probes attempts * answer: none
probes answers node1 connections 3: &closed { address: 10.244.2.2, port: 8080, to: endpoint, on: node2, isOpen: false, why: no answer }
probes answers node3 connections 3: *closed
