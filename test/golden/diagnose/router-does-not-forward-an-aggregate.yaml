base: router-does-not-forward
answers views * verdict bgp prefixes: [203.0.113.0/28]
