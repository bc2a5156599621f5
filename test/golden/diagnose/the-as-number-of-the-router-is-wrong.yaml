# Recorded in the lab.

base: healthy-bgp
cluster snapshot peers tor metadata generation: 4
cluster snapshot peers tor spec peerASN: 64999
cluster snapshot bfdProfiles slow metadata generation: 3
answers views node1 configuration since: 2026-12-26T10:57:22Z
answers views node1 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  L2Advertisement metallb-system/lan: "1"
  BGPPeer metallb-system/tor: "4"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "3"
answers views node1 sessions:
  - peer: tor
    state: idle
    why: "connection closed by peer; before that: sent BGP notification code 0x0202 (Bad peer AS): unexpected peer ASN
      64513, want 64999"
    cause: badPeerAs
    notification: "sent BGP notification code 0x0202 (Bad peer AS): unexpected peer ASN 64513, want 64999"
    notSent: []
answers views node2 configuration since: 2026-12-26T10:57:22Z
answers views node2 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  L2Advertisement metallb-system/lan: "1"
  BGPPeer metallb-system/tor: "4"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "3"
answers views node2 sessions:
  - peer: tor
    state: idle
    why: "sent BGP notification code 0x0202 (Bad peer AS): unexpected peer ASN 64513, want 64999"
    cause: badPeerAs
    notification: "sent BGP notification code 0x0202 (Bad peer AS): unexpected peer ASN 64513, want 64999"
    notSent: []
answers views node3 configuration since: 2026-12-26T10:57:22Z
answers views node3 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  L2Advertisement metallb-system/lan: "1"
  BGPPeer metallb-system/tor: "4"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "3"
answers views node3 sessions:
  - peer: tor
    state: idle
    why: "connection closed by peer; before that: sent BGP notification code 0x0202 (Bad peer AS): unexpected peer ASN
      64513, want 64999"
    cause: badPeerAs
    notification: "sent BGP notification code 0x0202 (Bad peer AS): unexpected peer ASN 64513, want 64999"
    notSent: []
probes answers node1 tracked count: 554
probes answers node2 tracked count: 544
probes answers node3 tracked count: 505
