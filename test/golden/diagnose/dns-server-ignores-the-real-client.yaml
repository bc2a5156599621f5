base: healthy-the-dns-server-answers-without-its-upstream-server
captured:
  seconds: 5
  silent: []
  answers:
    - node: node3
      neighbors: []
      clients:
        - { ip: 192.168.10.202, port: 53, from: 198.51.100.7, fromPort: 40000, protocol: UDP, ageMs: 4100, arrivedOn: eth0, answers: 0 }
