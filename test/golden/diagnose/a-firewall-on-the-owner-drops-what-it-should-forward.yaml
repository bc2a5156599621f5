# Recorded in the lab.

base: healthy-lab
answers views node1 speaker reports node1 forwarding: unknown
answers views node1 speaker reports node1 portless: true
answers views node1 speaker reports node2 forwarding: unknown
answers views node1 speaker reports node2 subnets:
  - 10.244.2.0/24
  - 10.254.0.0/24
  - 192.168.10.0/24
  - fd00:10:244:2::/64
  - fd00:192:168:10::/64
answers views node1 speaker reports node2 portless: true
answers views node1 speaker reports node3 forwarding: unknown
answers views node1 speaker reports node3 portless: true
answers views node1 configuration since: 2026-12-29T10:00:15Z
answers views node2 speaker reports node2 forwarding: unknown
answers views node2 speaker reports node2 subnets:
  - 10.244.2.0/24
  - 10.254.0.0/24
  - 192.168.10.0/24
  - fd00:10:244:2::/64
  - fd00:192:168:10::/64
answers views node2 speaker reports node2 portless: true
answers views node2 speaker reports node1 forwarding: unknown
answers views node2 speaker reports node1 portless: true
answers views node2 speaker reports node3 forwarding: unknown
answers views node2 speaker reports node3 portless: true
answers views node2 configuration since: 2026-12-29T10:00:15Z
answers views node3 speaker reports node3 forwarding: unknown
answers views node3 speaker reports node3 portless: true
answers views node3 speaker reports node2 forwarding: unknown
answers views node3 speaker reports node2 subnets:
  - 10.244.2.0/24
  - 10.254.0.0/24
  - 192.168.10.0/24
  - fd00:10:244:2::/64
  - fd00:192:168:10::/64
answers views node3 speaker reports node2 portless: true
answers views node3 speaker reports node1 forwarding: unknown
answers views node3 speaker reports node1 portless: true
answers views node3 configuration since: 2026-12-29T10:00:15Z
probes answers node1 connections:
  - { address: 192.168.10.200, port: 80, to: address, isOpen: true }
  - address: 10.96.0.11
    port: 80
    to: clusterIP
    isOpen: false
    why: no answer
    isRefused: false
  - address: 10.244.1.2
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: cni0
  - address: 10.244.2.2
    port: 8080
    to: endpoint
    on: node2
    isOpen: false
    why: no answer
    isRefused: false
    answersPing: true
    leavesBy: eth0
  - address: 10.244.3.2
    port: 8080
    to: endpoint
    on: node3
    isOpen: true
    interface: eth0
    gateway: 192.168.10.13
probes answers node1 tracked count: 169
probes answers node2 requests 192.168.10.200: 126
probes answers node2 tracked count: 319
probes answers node3 connections:
  - { address: 192.168.10.200, port: 80, to: address, isOpen: true }
  - { address: 10.96.0.11, port: 80, to: clusterIP, isOpen: true }
  - address: 10.244.1.2
    port: 8080
    to: endpoint
    on: node1
    isOpen: true
    interface: eth0
    gateway: 192.168.10.11
  - address: 10.244.2.2
    port: 8080
    to: endpoint
    on: node2
    isOpen: false
    why: no answer
    isRefused: false
    answersPing: true
    leavesBy: eth0
  - address: 10.244.3.2
    port: 8080
    to: endpoint
    on: node3
    isOpen: true
    interface: cni0
probes answers node3 tracked count: 178
probes attempts:
  - via: 192.168.10.200
    address: 192.168.10.200
    port: 80
    answer: none
    from: node1
    through: node2
  - via: 192.168.10.200
    address: 192.168.10.200
    port: 80
    answer: none
    from: node3
    through: node2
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
    fates: [ { count: 48, end: node, node: node2, interface: eth0, source: 192.168.10.11 } ]
  - via: 192.168.10.200
    source: 192.168.10.13
    address: 192.168.10.200
    port: 80
    protocol: TCP
    count: 48
    from: node3
    through: node2
    kind: node
    fates: [ { count: 48, end: node, node: node2, interface: eth0, source: 192.168.10.13 } ]
  - source: 192.168.10.1
    address: 192.168.10.200
    port: 80
    protocol: TCP
    count: 8
    from: node2
    through: node2
    kind: gateway
    fates:
      - count: 2
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node2, isForwarded: false }
      - count: 2
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.1.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node2, isForwarded: false }
      - count: 4
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
        abort: { node: node2, isForwarded: false }
  - source: 192.168.10.11
    address: 192.168.10.200
    port: 80
    protocol: TCP
    count: 8
    from: node2
    through: node2
    kind: comparison
    fates:
      - count: 4
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.2.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node2, isForwarded: false }
      - count: 2
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.1.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node2, isForwarded: false }
      - count: 2
        end: passed
        node: node2
        interface: eth0
        to: { address: 10.244.3.2, port: 8080 }
        nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
        abort: { node: node2, isForwarded: false }
probes requests:
  node1:
    - { ip: 192.168.10.200, mac: 02:00:00:00:00:13, arrivedOn: eth0, isAnswered: false }
    - { ip: 192.168.10.200, mac: 02:00:00:00:00:12, arrivedOn: eth0, isAnswered: false }
  node2:
    - { ip: 192.168.10.200, mac: 02:00:00:00:00:11, arrivedOn: eth0, isAnswered: true }
    - { ip: 192.168.10.200, mac: 02:00:00:00:00:13, arrivedOn: eth0, isAnswered: true }
  node3:
    - { ip: 192.168.10.200, mac: 02:00:00:00:00:11, arrivedOn: eth0, isAnswered: false }
    - { ip: 192.168.10.200, mac: 02:00:00:00:00:12, arrivedOn: eth0, isAnswered: false }
probes arrived: { 192.168.10.200: 4 }
