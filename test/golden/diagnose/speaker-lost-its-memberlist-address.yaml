# The node was renumbered, and kubelet has not noticed. No firewall is to blame.
base: speakers-are-split
answers views node2 lostAddress: 192.168.10.12
