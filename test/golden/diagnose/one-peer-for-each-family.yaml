# Each address has its router.
base: no-peer-takes-the-ipv6-address-of-a-dual-stack-service
cluster snapshot peers tor6: { metadata: { name: tor6, namespace: metallb-system }, spec: { myASN: 64512, peerASN: 64513, peerAddress: "fd00:192:168:10::1" } }
answers views * configuration generations: null
answers views * sessions tor6:
  { peer: tor6, state: established, notSent: ["203.0.113.16/32: this address family is not enabled for the peer"] }
