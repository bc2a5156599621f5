# What the cluster has, with the fields that the API server adds.
kind: List
items:
  - {apiVersion: v1, kind: Node, metadata: {name: n2, labels: {rack: a}}}
  - {apiVersion: v1, kind: Node, metadata: {name: n3, labels: {rack: a}}}
  - {apiVersion: v1, kind: Node, metadata: {name: n1, labels: {rack: a}}}
  - {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
  - {apiVersion: v1, kind: Namespace, metadata: {name: mail}}
  - apiVersion: v1
    kind: Secret
    metadata: {name: bgp, namespace: lb}
    type: kubernetes.io/basic-auth
    data: {username: YQ==, password: b2xk}
  - apiVersion: metallb.io/v1beta1
    kind: IPAddressPool
    metadata:
      name: blue
      namespace: lb
      uid: "1"
      labels: {team: network}
      annotations: {note: kept, kubectl.kubernetes.io/last-applied-configuration: "{}"}
    spec: {addresses: [192.0.2.0/24], autoAssign: true, avoidBuggyIPs: false}
    status: {assignedIPv4: 1}
  - apiVersion: metallb.io/v1beta1
    kind: IPAddressPool
    metadata:
      name: green
      namespace: lb
      annotations:
        metallb.io/reservations: '[{"addresses": ["2001:db8::1"], "owner": "shop/web"}]'
        metallb.io/quotas: '{"shop": 2, "mail": 1}'
    spec:
      addresses: ["2001:db8::/126"]
      serviceAllocation: {priority: 1, namespaces: [shop, mail]}
  - apiVersion: metallb.io/v1beta1
    kind: L2Advertisement
    metadata: {name: lan, namespace: lb}
    spec:
      interfaces: [eth1, eth0]
      preferredNodeSelectors: [{weight: 10, preference: {matchLabels: {rack: a}}}]
  - apiVersion: metallb.io/v1beta1
    kind: BGPAdvertisement
    metadata: {name: routed, namespace: lb}
    spec: {aggregationLength: 32, aggregationLengthV6: 128, communities: ["65535:65281"]}
  - apiVersion: metallb.io/v1beta2
    kind: BGPPeer
    metadata: {name: tor, namespace: lb}
    spec:
      myASN: 64512
      peerASN: 64513
      peerAddress: 198.51.100.1
      peerPort: 179
      disableMP: false
      dualStackAddressFamily: false
      sourceAddress: 198.51.100.2
      routerID: 10.0.0.1
      holdTime: 1m30s
      password: hunter2
  - apiVersion: metallb.io/v1beta2
    kind: BGPPeer
    metadata: {name: unnumbered, namespace: lb}
    spec: {myASN: 64512, dynamicASN: external, interface: eth1, connectTime: 5s, password: hunter2}
  - apiVersion: metallb.io/v1beta2
    kind: BGPPeer
    metadata: {name: with-tcp-ao, namespace: lb, annotations: {metallb.io/tcp-ao-secret: keys}}
    spec: {myASN: 64512, peerASN: 64513, peerAddress: 198.51.100.3}
  - apiVersion: v1
    kind: Secret
    metadata: {name: keys, namespace: lb}
    type: metallb.io/tcp-ao
    data: {key-1: aHVudGVyNQ==}
