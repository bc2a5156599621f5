# node2 masquerades with the address of its tunnel.
base: network-policy-drops-traced-packets
probes traced 0 fates 0 source: 10.244.2.0
probes traced 0 fates 0 interface: flannel.1
