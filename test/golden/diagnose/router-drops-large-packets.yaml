# Recorded in the lab.

base: healthy-traced
probes answers node1 clients: [ { client: 198.51.100.7, interface: eth0, isAccepted: true, back: eth0 } ]
probes answers node1 reach:
  - to: client
    address: 198.51.100.7
    interface: eth0
    gateway: 192.168.10.1
    answersPing: true
    gatewayAnswersPing: true
    loses: 1500
    passes: 1400
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node2 clients: [ { client: 198.51.100.7, interface: eth0, isAccepted: true, back: eth0 } ]
probes answers node2 reach:
  - to: client
    address: 198.51.100.7
    interface: eth0
    gateway: 192.168.10.1
    answersPing: true
    gatewayAnswersPing: true
    loses: 1500
    passes: 1400
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node3 clients: [ { client: 198.51.100.7, interface: eth0, isAccepted: true, back: eth0 } ]
probes answers node3 reach:
  - to: client
    address: 198.51.100.7
    interface: eth0
    gateway: 192.168.10.1
    answersPing: true
    gatewayAnswersPing: true
    loses: 1500
    passes: 1400
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes traced:
  - via: 192.168.10.200
    source: 192.168.10.11
    address: 192.168.10.200
    port: 80
    protocol: TCP
    count: 48
    from: node1
    through: node2
    kind: node
    fates:
      - { count: 17, end: passed, node: node2, to: { address: 10.244.1.2, port: 8080 } }
      - { count: 19, end: passed, node: node2, to: { address: 10.244.2.2, port: 8080 } }
      - { count: 12, end: passed, node: node2, to: { address: 10.244.3.2, port: 8080 } }
  - via: 192.168.10.200
    source: 192.168.10.13
    address: 192.168.10.200
    port: 80
    protocol: TCP
    count: 48
    from: node3
    through: node2
    kind: node
    fates:
      - { count: 14, end: passed, node: node2, to: { address: 10.244.2.2, port: 8080 } }
      - { count: 19, end: passed, node: node2, to: { address: 10.244.3.2, port: 8080 } }
      - { count: 15, end: passed, node: node2, to: { address: 10.244.1.2, port: 8080 } }
client: 198.51.100.7
