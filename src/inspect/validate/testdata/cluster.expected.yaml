pools:
  - name: blue
    namespace: lb
    entries:
      - 192.0.2.0/24
    autoAssign: true
    avoidBuggyIPs: false
    ranges:
      - 192.0.2.0-192.0.2.255
  - name: green
    namespace: lb
    entries:
      - 2001:db8::/126
    autoAssign: true
    avoidBuggyIPs: false
    ranges:
      - 2001:db8::-2001:db8::3
    allocation:
      priority: 1
      namespaces:
        - mail
        - shop
      serviceSelectors: []
    reservations:
      - range: 2001:db8::1-2001:db8::1
        owner: shop/web
        note: ""
    quotas:
      mail: 1
      shop: 2
l2Advertisements:
  - name: lan
    serviceSelectors: []
    nodes:
      - n1
      - n2
      - n3
    pools:
      - blue
      - green
    interfaces:
      - eth0
      - eth1
    preferredNodes:
      n1: 10
      n2: 10
      n3: 10
bgp:
  peers:
    - name: tor
      myAsn: 64512
      remoteAs: 64513
      port: 179
      gracefulRestart: false
      ebgpMultiHop: false
      disableMP: false
      dualStackAddressFamily: false
      nodeSelectors: []
      endpoint:
        address: 198.51.100.1
      sourceAddress: 198.51.100.2
      routerId: 10.0.0.1
      holdTime: 1m30s
      keepaliveTime: 30s
      password: (redacted)
    - name: unnumbered
      myAsn: 64512
      remoteAs: external
      port: 179
      gracefulRestart: false
      ebgpMultiHop: false
      disableMP: false
      dualStackAddressFamily: false
      nodeSelectors: []
      endpoint:
        interface: eth1
      connectTime: 5s
      password: (redacted)
    - name: with-tcp-ao
      myAsn: 64512
      remoteAs: 64513
      port: 179
      gracefulRestart: false
      ebgpMultiHop: false
      disableMP: false
      dualStackAddressFamily: false
      nodeSelectors: []
      endpoint:
        address: 198.51.100.3
      aoKeys:
        - sendId: 1
          receiveId: 1
          algorithm: hmac-sha-1-96
          secret: (redacted)
  advertisements:
    - name: routed
      aggregationLength:
        ipv4: 32
        ipv6: 128
      serviceSelectors: []
      nodes:
        - n1
        - n2
        - n3
      pools:
        - blue
        - green
      peers: all
      communities:
        - 65535:65281
  bfdProfiles: []
  extras: ""
