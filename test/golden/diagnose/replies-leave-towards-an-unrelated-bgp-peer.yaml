# The address is on eth0. A BGP peer and the client's route are on eth1.
base: healthy-layer2
client: 198.51.100.7
probes answers node2 interfaces eth1: { name: eth1, carrier: true, rpFilter: 0, isForwarding: false, dropsBroadcasts: false }
probes answers node2 clients:
  - { client: 198.51.100.7, interface: eth0, isAccepted: true, back: eth1 }
  - { client: 198.51.100.7, interface: eth1, isAccepted: true, back: eth1 }
