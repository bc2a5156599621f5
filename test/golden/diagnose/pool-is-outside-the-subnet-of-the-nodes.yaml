base: gateway-replies-only-to-the-node
probes answers * neighbors 0 onLink: false
probes answers * neighbors 0 subnet: 172.18.0.0/16
