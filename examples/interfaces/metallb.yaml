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
  interfaces: [eth0]
---
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: { name: dmz, namespace: metallb-system }
spec:
  addresses: [192.168.20.200-192.168.20.250]
  autoAssign: false
---
apiVersion: metallb.io/v1beta1
kind: L2Advertisement
metadata: { name: dmz, namespace: metallb-system }
spec:
  ipAddressPools: [dmz]
  interfaces: [eth0.20]
