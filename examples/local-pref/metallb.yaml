apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: { name: public, namespace: metallb-system }
spec:
  addresses: [203.0.113.0/24]
  avoidBuggyIPs: true # skips .0 and .255
---
apiVersion: metallb.io/v1beta2
kind: BGPPeer
metadata: { name: router, namespace: metallb-system }
spec:
  myASN: 64512
  peerASN: 64512 # the same AS: iBGP
  peerAddress: 192.168.10.1
  holdTime: 9s # without BFD, the router keeps a dead node's routes this long
---
apiVersion: metallb.io/v1beta1
kind: BGPAdvertisement
metadata: { name: primary, namespace: metallb-system }
spec:
  ipAddressPools: [public]
  localPref: 200
  nodeSelectors:
    - matchLabels: { example.com/uplink: fast }
---
apiVersion: metallb.io/v1beta1
kind: BGPAdvertisement
metadata: { name: backup, namespace: metallb-system }
spec:
  ipAddressPools: [public]
  localPref: 100
  nodeSelectors:
    - matchLabels: { example.com/uplink: slow }
