apiVersion: v1
data:
  applied: W3siYXBpVmVyc2lvbiI6Im1ldGFsbGIuaW8vdjFiZXRhMSIsImtpbmQiOiJJUEFkZHJlc3NQb29sIiwibWV0YWRhdGEiOnsibmFtZSI6ImRlZmF1bHQiLCJuYW1lc3BhY2UiOiJtZXRhbGxiLXN5c3RlbSJ9LCJzcGVjIjp7ImFkZHJlc3NlcyI6WyIxOTIuMTY4LjEwLjI0MC0xOTIuMTY4LjEwLjI0NSJdfX0seyJhcGlWZXJzaW9uIjoibWV0YWxsYi5pby92MWJldGExIiwia2luZCI6IkwyQWR2ZXJ0aXNlbWVudCIsIm1ldGFkYXRhIjp7Im5hbWUiOiJkZWZhdWx0IiwibmFtZXNwYWNlIjoibWV0YWxsYi1zeXN0ZW0ifSwic3BlYyI6eyJpcEFkZHJlc3NQb29scyI6WyJkZWZhdWx0Il19fV0=
  objects: W3siYXBpVmVyc2lvbiI6Im1ldGFsbGIuaW8vdjFiZXRhMSIsImtpbmQiOiJJUEFkZHJlc3NQb29sIiwibWV0YWRhdGEiOnsibmFtZSI6ImRlZmF1bHQiLCJuYW1lc3BhY2UiOiJtZXRhbGxiLXN5c3RlbSJ9LCJzcGVjIjp7ImFkZHJlc3NlcyI6WyIxOTIuMTY4LjEwLjI0MC0xOTIuMTY4LjEwLjI0NSJdfX0seyJhcGlWZXJzaW9uIjoibWV0YWxsYi5pby92MWJldGExIiwia2luZCI6IkwyQWR2ZXJ0aXNlbWVudCIsIm1ldGFkYXRhIjp7Im5hbWUiOiJkZWZhdWx0IiwibmFtZXNwYWNlIjoibWV0YWxsYi1zeXN0ZW0ifSwic3BlYyI6eyJpcEFkZHJlc3NQb29scyI6WyJkZWZhdWx0Il19fV0=
kind: Secret
metadata:
  creationTimestamp: '2027-01-05T11:43:24Z'
  labels:
    app.kubernetes.io/component: configure
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: metallb
    app.kubernetes.io/version: 0.7.0
    helm.sh/chart: metallb-0.7.0
  name: metallb-helm-configuration
  namespace: metallb-system
  resourceVersion: '28'
  uid: 97169e52-effb-4a35-aae1-1faae4412e86
type: Opaque
---
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  creationTimestamp: '2027-01-05T11:43:25Z'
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
      time: '2027-01-05T11:43:25Z'
  name: default
  namespace: metallb-system
  resourceVersion: '26'
  uid: e822f109-29ac-4572-af53-5bea62fd8350
spec:
  addresses:
    - 192.168.10.240-192.168.10.245
  autoAssign: true
  avoidBuggyIPs: false
---
apiVersion: metallb.io/v1beta1
kind: L2Advertisement
metadata:
  creationTimestamp: '2027-01-05T11:43:25Z'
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
      time: '2027-01-05T11:43:25Z'
  name: default
  namespace: metallb-system
  resourceVersion: '27'
  uid: 5fa1c014-cdd0-4565-8a85-c9d019b3a776
spec:
  ipAddressPools:
    - default
