base: speaker-runs-an-old-configuration
probes: null
answers views node3 verdict layer2 announces: true
