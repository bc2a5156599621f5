apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: { name: public, namespace: metallb-system }
spec:
  addresses: [203.0.113.0/24]
  avoidBuggyIPs: true # skips .0 and .255
---
apiVersion: metallb.io/v1beta1
kind: BGPAdvertisement
metadata: { name: public, namespace: metallb-system }
spec:
  ipAddressPools: [public]
---
apiVersion: v1
kind: Secret
metadata: { name: bgp-password, namespace: metallb-system }
type: kubernetes.io/basic-auth
data: { password: Y2hhbmdlLW1l } # printf change-me | base64
---
apiVersion: metallb.io/v1beta1
kind: BFDProfile
metadata: { name: routers, namespace: metallb-system }
spec:
  receiveInterval: 300 # milliseconds
  transmitInterval: 300
  detectMultiplier: 3
---
apiVersion: metallb.io/v1beta2
kind: BGPPeer
metadata: { name: router-a, namespace: metallb-system }
spec:
  myASN: 64512
  peerASN: 64513
  peerAddress: 192.168.10.1
  passwordSecret: { name: bgp-password }
  bfdProfile: routers
---
apiVersion: metallb.io/v1beta2
kind: BGPPeer
metadata: { name: router-b, namespace: metallb-system }
spec:
  myASN: 64512
  peerASN: 64513
  peerAddress: 192.168.10.2
  passwordSecret: { name: bgp-password }
  bfdProfile: routers
