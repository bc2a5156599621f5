# Kubernetes says that the speakers' containers are ready.
base: frr-crashes-beside-layer2
answers views: []
probes: null
