base: frr-k8s-does-not-tolerate-a-taint
cluster snapshot nodes node3 spec taints: []
clues workloads: { frr: { kind: DaemonSet, name: frr-k8s-daemon, placement: { nodeSelector: { net: bgp } } } }
