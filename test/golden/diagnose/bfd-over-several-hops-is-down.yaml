base: healthy-bgp
cluster snapshot peers tor spec ebgpMultiHop: true
answers views node1 sessions 0 bfd: down
