base: arp-is-unanswered
probes answers node2 interfaces eth0 dropsBroadcasts: true
