apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  name: lan
  namespace: metallb-system
  labels:
    metallb.io/protected: "true" # refuses a change that would take an address from a Service
spec:
  addresses: [192.168.10.200-192.168.10.250]
---
apiVersion: metallb.io/v1beta1
kind: L2Advertisement
metadata: { name: lan, namespace: metallb-system }
spec:
  ipAddressPools: [lan]
