apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: { name: public, namespace: metallb-system }
spec:
  addresses: [203.0.113.0/24]
  avoidBuggyIPs: true # skips .0 and .255
---
apiVersion: metallb.io/v1beta2
kind: BGPPeer
metadata: { name: red, namespace: metallb-system }
spec:
  myASN: 64512
  peerASN: 64513
  peerAddress: 192.168.20.1
  vrf: red # the name of the VRF device on the nodes
  holdTime: 9s # without BFD, the router keeps a dead node's routes this long
---
apiVersion: metallb.io/v1beta1
kind: BGPAdvertisement
metadata: { name: public, namespace: metallb-system }
spec:
  ipAddressPools: [public]
  peers: [red]
