base: client-is-not-on-the-link
probes answers node1 reach: [{ to: client, address: 192.168.10.2, interface: eth0, answersPing: true }]
probes answers node3 reach: [{ to: client, address: 192.168.10.2, interface: eth0, answersPing: true }]
