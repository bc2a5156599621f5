base: frr-crashes-beside-layer2
about: node node1
