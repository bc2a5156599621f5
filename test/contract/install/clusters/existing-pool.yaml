# The pool of --addresses exists already, and was made by hand.
args: --switch --addresses 192.0.2.240/29
parts: [former-release, chart-with-pool]
objects:
  - apiVersion: metallb.io/v1beta1
    kind: IPAddressPool
    metadata: { name: default, namespace: metallb-system }
    spec: { addresses: [192.0.2.180/32] }
