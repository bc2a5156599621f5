# Base of the cases in which the DaemonSet has no Pod.
base: from-files
cluster pods speaker-node1: null
cluster pods speaker-node2: null
cluster pods speaker-node3: null
clues placement: { nodeSelector: { kubernetes.io/arch: amd64 } }
cluster snapshot nodes node3 metadata labels kubernetes.io/arch: arm64
