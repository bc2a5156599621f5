base: healthy-layer2
client: 192.168.10.2
probes answers * reach: [{ to: client, address: 192.168.10.2, interface: eth0, answersPing: false, isNextHopMissing: true }]
