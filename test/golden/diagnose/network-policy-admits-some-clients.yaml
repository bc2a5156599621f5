base: network-policy-drops-traced-packets
cluster services web spec externalTrafficPolicy: Local
clues backends web-3 ingress: [{ from: [{ ipBlock: { cidr: 198.51.100.0/24 } }] }]
