apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  name: team-a
  namespace: metallb-system
  annotations:
    metallb.io/exclusive: "true"
spec:
  addresses: [192.168.10.200-192.168.10.219]
  serviceAllocation:
    namespaces: [team-a]
---
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  name: team-b
  namespace: metallb-system
  annotations:
    metallb.io/quotas: '{"*": 5}'
    metallb.io/share-within-namespace: "true"
spec:
  addresses: [192.168.10.220-192.168.10.239]
  serviceAllocation:
    namespaceSelectors:
      - matchLabels: { example.com/team: b }
---
apiVersion: metallb.io/v1beta1
kind: L2Advertisement
metadata: { name: teams, namespace: metallb-system }
spec:
  ipAddressPools: [team-a, team-b]
