# The user may not list BGPPeers.
base: speaker-runs-an-old-configuration
cluster unread: [bgppeers]
cluster snapshot peers: null
