# A peer that does not answer is no reason to refuse. The closing check knows that it was down.
args: --switch
parts: [former-release, chart]
objects:
  - apiVersion: metallb.io/v1beta2
    kind: BGPPeer
    metadata: { name: dead, namespace: metallb-system }
    spec: { myASN: 64512, peerASN: 64513, peerAddress: 192.0.2.254 }
