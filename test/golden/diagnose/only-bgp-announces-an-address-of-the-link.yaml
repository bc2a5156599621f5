base: healthy-bgp
probes answers * neighbors: [{ ip: 203.0.113.0, interface: eth0, onLink: true, answers: [] }]
