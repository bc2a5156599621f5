apiVersion: v1
data:
  applied: W3siYXBpVmVyc2lvbiI6Im1ldGFsbGIuaW8vdjFiZXRhMSIsImtpbmQiOiJJUEFkZHJlc3NQb29sIiwibWV0YWRhdGEiOnsibmFtZSI6ImRlZmF1bHQiLCJuYW1lc3BhY2UiOiJtZXRhbGxiLXN5c3RlbSJ9LCJzcGVjIjp7ImFkZHJlc3NlcyI6WyIxOTIuMTY4LjEwLjI0MC0xOTIuMTY4LjEwLjI0NSJdfX0seyJhcGlWZXJzaW9uIjoibWV0YWxsYi5pby92MWJldGExIiwia2luZCI6IkwyQWR2ZXJ0aXNlbWVudCIsIm1ldGFkYXRhIjp7Im5hbWUiOiJkZWZhdWx0IiwibmFtZXNwYWNlIjoibWV0YWxsYi1zeXN0ZW0ifSwic3BlYyI6eyJpcEFkZHJlc3NQb29scyI6WyJkZWZhdWx0Il19fV0=
  objects: W3siYXBpVmVyc2lvbiI6Im1ldGFsbGIuaW8vdjFiZXRhMSIsImtpbmQiOiJJUEFkZHJlc3NQb29sIiwibWV0YWRhdGEiOnsibmFtZSI6ImRlZmF1bHQiLCJuYW1lc3BhY2UiOiJtZXRhbGxiLXN5c3RlbSJ9LCJzcGVjIjp7ImFkZHJlc3NlcyI6WyIxOTIuMTY4LjEwLjI0MC0xOTIuMTY4LjEwLjI0NSJdfX0seyJhcGlWZXJzaW9uIjoibWV0YWxsYi5pby92MWJldGExIiwia2luZCI6IkwyQWR2ZXJ0aXNlbWVudCIsIm1ldGFkYXRhIjp7Im5hbWUiOiJkZWZhdWx0IiwibmFtZXNwYWNlIjoibWV0YWxsYi1zeXN0ZW0ifSwic3BlYyI6eyJpcEFkZHJlc3NQb29scyI6WyJkZWZhdWx0Il19fV0=
kind: Secret
metadata:
  creationTimestamp: '2027-01-05T11:43:17Z'
  labels:
    app.kubernetes.io/component: configure
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: metallb
    app.kubernetes.io/version: 0.5.0
    helm.sh/chart: metallb-0.5.0
  name: metallb-helm-configuration
  namespace: metallb-system
  resourceVersion: '28'
  uid: 13ff32cc-0907-44ba-a3b9-c13e2dd1b646
type: Opaque
---
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  creationTimestamp: '2027-01-05T11:43:18Z'
  generation: 1
  labels:
    metallb.io/helm-entry: default
  managedFields:
    - apiVersion: metallb.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:metallb.io/helm-entry: {}
        f:spec:
          f:addresses: {}
      manager: metallb-configure
      operation: Apply
      time: '2027-01-05T11:43:18Z'
  name: default
  namespace: metallb-system
  resourceVersion: '26'
  uid: 85283e25-829e-4c14-8103-e5a0bcea5f2e
spec:
  addresses:
    - 192.168.10.240-192.168.10.245
  autoAssign: true
  avoidBuggyIPs: false
---
apiVersion: metallb.io/v1beta1
kind: L2Advertisement
metadata:
  creationTimestamp: '2027-01-05T11:43:18Z'
  generation: 1
  labels:
    metallb.io/helm-entry: default
  managedFields:
    - apiVersion: metallb.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:metallb.io/helm-entry: {}
        f:spec:
          f:ipAddressPools: {}
      manager: metallb-configure
      operation: Apply
      time: '2027-01-05T11:43:18Z'
  name: default
  namespace: metallb-system
  resourceVersion: '27'
  uid: a13437a1-6aa8-4a39-af26-6e33c2383e58
spec:
  ipAddressPools:
    - default
