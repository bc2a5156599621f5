apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: { name: lan, namespace: metallb-system }
spec:
  addresses: [192.168.10.200-192.168.10.250]
---
apiVersion: metallb.io/v1beta1
kind: L2Advertisement
metadata: { name: lan, namespace: metallb-system }
spec:
  ipAddressPools: [lan]
  nodeSelectors: # only these nodes may announce
    - matchLabels: { example.com/role: edge }
  preferredNodeSelectors: # and among them, these come first
    - weight: 100
      preference:
        matchLabels: { example.com/uplink: fast }
