base: healthy-bgp
cluster snapshot bgpAdvertisements a: { metadata: { name: six, namespace: metallb-system }, spec: { ipAddressPools: [six], peers: [spine, tor] } }
cluster snapshot bgpAdvertisements z: { metadata: { name: zone, namespace: metallb-system }, spec: { ipAddressPools: [routed], peers: [top] } }
cluster snapshot bgpAdvertisements routed spec ipAddressPools: [lan]
answers views * configuration generations: null
answers views * sessions: []
