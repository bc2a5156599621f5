base: from-files
cluster snapshot l2Advertisements zone: { metadata: { name: zone, namespace: metallb-system }, spec: { ipAddressPools: [lann] } }
cluster snapshot l2Advertisements lan spec ipAddressPools: [six]
