# Recorded on a real cluster.

base: healthy-cluster
probes answers node1 clients: [ { client: 192.168.10.2, interface: eth0, isAccepted: true, back: eth0 } ]
probes answers node1 reach:
  - { to: client, address: 192.168.10.2, interface: eth0, answersPing: true }
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node1 tracked count: 766
probes answers node2 requests 192.168.10.200: 13
probes answers node2 clients: [ { client: 192.168.10.2, interface: eth0, isAccepted: true, back: eth0 } ]
probes answers node2 connections:
  - { address: 10.96.150.25, port: 80, to: clusterIP, isOpen: true }
  - address: 10.244.3.2
    port: 8080
    to: endpoint
    on: node3
    isOpen: true
    interface: eth0
    gateway: 192.168.10.13
  - address: 10.244.2.3
    port: 8080
    to: endpoint
    on: node2
    isOpen: true
    interface: cni0
  - address: 10.244.1.3
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: eth0
    gateway: 192.168.10.11
probes answers node2 reach:
  - { to: client, address: 192.168.10.2, interface: eth0, answersPing: true }
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node2 tracked count: 490
probes answers node3 clients: [ { client: 192.168.10.2, interface: eth0, isAccepted: true, back: eth0 } ]
probes answers node3 reach:
  - { to: client, address: 192.168.10.2, interface: eth0, answersPing: true }
  - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
probes answers node3 tracked count: 441
probes traced:
  - via: 192.168.10.200
    source: 192.168.10.11
    address: 192.168.10.200
    port: 80
    protocol: TCP
    count: 8
    from: node1
    through: node2
    kind: node
    fates:
      - { count: 6, end: passed, node: node2, to: { address: 10.244.2.3, port: 8080 } }
      - { count: 2, end: passed, node: node2, to: { address: 10.244.1.3, port: 8080 } }
  - via: 192.168.10.200
    source: 192.168.10.13
    address: 192.168.10.200
    port: 80
    protocol: TCP
    count: 8
    from: node3
    through: node2
    kind: node
    fates:
      - { count: 5, end: passed, node: node2, to: { address: 10.244.2.3, port: 8080 } }
      - { count: 2, end: passed, node: node2, to: { address: 10.244.1.3, port: 8080 } }
      - { count: 1, end: passed, node: node2, to: { address: 10.244.3.2, port: 8080 } }
  - source: 192.168.10.2
    address: 192.168.10.200
    port: 80
    protocol: TCP
    count: 8
    from: node2
    through: node2
    kind: client
    fates:
      - count: 4
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.2.3, port: 8080 }
        nextHop: { address: 192.168.10.2, mac: 02:00:00:00:00:02 }
      - count: 3
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.2, mac: 02:00:00:00:00:02 }
      - count: 1
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.1.3, port: 8080 }
        nextHop: { address: 192.168.10.2, mac: 02:00:00:00:00:02 }
  - source: 192.168.10.11
    address: 192.168.10.200
    port: 80
    protocol: TCP
    count: 8
    from: node2
    through: node2
    kind: comparison
    fates:
      - count: 1
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.2.3, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node2, isForwarded: true }
      - count: 4
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node2, isForwarded: true }
      - count: 3
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.1.3, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node2, isForwarded: true }
probes roundTrips node2 host: 192.168.10.2
probes roundTrips node2 arrivedOn: null
client: 192.168.10.2
clientConnections: [ { address: 192.168.10.200, port: 80, why: no answer, isRefused: false } ]
