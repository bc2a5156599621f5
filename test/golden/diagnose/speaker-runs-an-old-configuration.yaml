# It has lost the API server, and does not know what it misses.
base: healthy-layer2
answers views node3 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  L2Advertisement metallb-system/old: "1"
  BGPPeer metallb-system/tor: "0"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "1"
