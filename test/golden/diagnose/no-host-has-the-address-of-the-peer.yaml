base: router-is-silent
probes answers * reach: [{ to: router, address: 192.168.10.1, interface: eth0, answersPing: false, isNextHopMissing: true }]
