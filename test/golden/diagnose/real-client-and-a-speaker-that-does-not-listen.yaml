base: healthy-layer2
client: 192.168.10.2
captured:
  seconds: 5
  silent: [{ node: node2, error: too many captures at a time }]
  answers:
    - node: node1
      neighbors:
        - { ip: 192.168.10.200, from: 192.168.10.2, mac: '02:00:00:00:00:02', ageMs: 4100, arrivedOn: eth0 }
      clients: []
