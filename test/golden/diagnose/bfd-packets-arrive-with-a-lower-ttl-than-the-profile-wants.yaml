# Recorded in the lab.

base: healthy-layer2
about: peer tor
cluster snapshot peers tor metadata generation: 2
cluster snapshot peers tor spec ebgpMultiHop: true
cluster snapshot bfdProfiles slow metadata generation: 2
cluster snapshot bfdProfiles slow spec minimumTtl: 250
answers views node1 configuration since: 2026-12-26T10:57:07Z
answers views node1 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  L2Advertisement metallb-system/lan: "1"
  BGPPeer metallb-system/tor: "2"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "2"
answers views node2 configuration since: 2026-12-26T10:57:07Z
answers views node2 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  L2Advertisement metallb-system/lan: "1"
  BGPPeer metallb-system/tor: "2"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "2"
answers views node3 configuration since: 2026-12-26T10:57:07Z
answers views node3 configuration generations:
  IPAddressPool metallb-system/lan: "1"
  IPAddressPool metallb-system/six: "1"
  IPAddressPool metallb-system/routed: "1"
  L2Advertisement metallb-system/lan: "1"
  BGPPeer metallb-system/tor: "2"
  BGPAdvertisement metallb-system/routed: "1"
  BFDProfile metallb-system/slow: "2"
probes answers node1 tracked count: 321
probes answers node2 requests 192.168.10.200: 29
probes answers node2 tracked count: 314
probes answers node3 tracked count: 296
states node1 configuration since: 2026-12-26T10:57:07Z
states node1 bgp neighbors tor upMs: 2643.751025000005
states node1 bgp neighbors tor establishedCount: 2
states node1 bgp neighbors tor sent: { open: 2, update: 4, notification: 0, keepalive: 14, route refresh: 0 }
states node1 bgp neighbors tor received: { open: 2, update: 2, notification: 1, keepalive: 15, route refresh: 0 }
states node1 bgp neighbors tor bfd profile minimumTtl: 250
states node1 bgp neighbors tor bfd state: down
states node1 bgp neighbors tor bfd session multihop: true
states node1 bgp neighbors tor bfd session remoteState: down
states node1 bgp neighbors tor bfd session discriminator: 3013901249
states node1 bgp neighbors tor bfd session remoteDiscriminator: 0
states node1 bgp neighbors tor bfd session detectionTimeMs: 0
states node1 bgp neighbors tor bfd session controlInput: 0
states node1 bgp neighbors tor bfd session controlOutput: 2
states node1 bgp neighbors tor bfd session upEvents: 0
states node1 bgp neighbors tor bfd session lowTtl: { ttl: 64, least: 250 }
states node1 bgp neighbors tor config ebgpMultiHop: true
states node1 bgp neighbors tor lastClose:
  reason: got BGP notification code 0x0606 (Other Configuration Change)
  agoMs: 2675.9544160000005
states node2 configuration since: 2026-12-26T10:57:07Z
states node2 bgp neighbors tor upMs: 2623.996226000003
states node2 bgp neighbors tor establishedCount: 2
states node2 bgp neighbors tor sent: { open: 2, update: 5, notification: 0, keepalive: 14, route refresh: 0 }
states node2 bgp neighbors tor received: { open: 2, update: 2, notification: 1, keepalive: 14, route refresh: 0 }
states node2 bgp neighbors tor bfd profile minimumTtl: 250
states node2 bgp neighbors tor bfd state: down
states node2 bgp neighbors tor bfd session multihop: true
states node2 bgp neighbors tor bfd session remoteState: down
states node2 bgp neighbors tor bfd session discriminator: 2917621163
states node2 bgp neighbors tor bfd session remoteDiscriminator: 0
states node2 bgp neighbors tor bfd session detectionTimeMs: 0
states node2 bgp neighbors tor bfd session controlInput: 0
states node2 bgp neighbors tor bfd session controlOutput: 3
states node2 bgp neighbors tor bfd session upEvents: 0
states node2 bgp neighbors tor bfd session lowTtl: { ttl: 64, least: 250 }
states node2 bgp neighbors tor config ebgpMultiHop: true
states node2 bgp neighbors tor lastClose:
  reason: got BGP notification code 0x0606 (Other Configuration Change)
  agoMs: 2641.8172810000033
states node3 configuration since: 2026-12-26T10:57:07Z
states node3 bgp neighbors tor upMs: 2653.288379999998
states node3 bgp neighbors tor establishedCount: 2
states node3 bgp neighbors tor sent: { open: 2, update: 5, notification: 0, keepalive: 13, route refresh: 0 }
states node3 bgp neighbors tor received: { open: 2, update: 2, notification: 1, keepalive: 14, route refresh: 0 }
states node3 bgp neighbors tor bfd profile minimumTtl: 250
states node3 bgp neighbors tor bfd state: down
states node3 bgp neighbors tor bfd session multihop: true
states node3 bgp neighbors tor bfd session remoteState: down
states node3 bgp neighbors tor bfd session discriminator: 2544040893
states node3 bgp neighbors tor bfd session remoteDiscriminator: 0
states node3 bgp neighbors tor bfd session detectionTimeMs: 0
states node3 bgp neighbors tor bfd session controlInput: 0
states node3 bgp neighbors tor bfd session controlOutput: 3
states node3 bgp neighbors tor bfd session upEvents: 0
states node3 bgp neighbors tor bfd session lowTtl: { ttl: 64, least: 250 }
states node3 bgp neighbors tor config ebgpMultiHop: true
states node3 bgp neighbors tor lastClose:
  reason: got BGP notification code 0x0606 (Other Configuration Change)
  agoMs: 2678.0207809999993
