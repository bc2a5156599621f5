apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: { name: ingress, namespace: metallb-system }
spec:
  addresses: [192.168.10.250/32]
  autoAssign: false
---
apiVersion: metallb.io/v1beta1
kind: L2Advertisement
metadata: { name: ingress, namespace: metallb-system }
spec:
  ipAddressPools: [ingress]
