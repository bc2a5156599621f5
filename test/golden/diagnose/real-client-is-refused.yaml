base: healthy-layer2
client: 192.168.10.2
captured:
  seconds: 5
  silent: []
  answers:
    - node: node2
      neighbors: []
      clients:
        - { ip: 192.168.10.200, port: 80, from: 192.168.10.2, fromPort: 40000, protocol: TCP, ageMs: 4100, arrivedOn: eth0, answeredOn: eth0, answers: 0, isRefused: true }
