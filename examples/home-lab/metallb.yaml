apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: { name: lan, namespace: metallb-system }
spec:
  addresses: [192.168.10.200-192.168.10.239]
---
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: { name: fixed, namespace: metallb-system }
spec:
  addresses: [192.168.10.240-192.168.10.250]
  autoAssign: false # only for Services that ask
---
apiVersion: metallb.io/v1beta1
kind: L2Advertisement
metadata: { name: lan, namespace: metallb-system }
spec:
  ipAddressPools: [lan, fixed]
