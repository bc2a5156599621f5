apiVersion: v1
data:
  objects: W3siYXBpVmVyc2lvbiI6Im1ldGFsbGIuaW8vdjFiZXRhMSIsImtpbmQiOiJJUEFkZHJlc3NQb29sIiwibWV0YWRhdGEiOnsibmFtZSI6ImRlZmF1bHQiLCJuYW1lc3BhY2UiOiJtZXRhbGxiLXN5c3RlbSJ9LCJzcGVjIjp7ImFkZHJlc3NlcyI6WyIxOTIuMTY4LjEwLjI0MC0xOTIuMTY4LjEwLjI0NSJdfX0seyJhcGlWZXJzaW9uIjoibWV0YWxsYi5pby92MWJldGExIiwia2luZCI6IkwyQWR2ZXJ0aXNlbWVudCIsIm1ldGFkYXRhIjp7Im5hbWUiOiJkZWZhdWx0IiwibmFtZXNwYWNlIjoibWV0YWxsYi1zeXN0ZW0ifSwic3BlYyI6eyJpcEFkZHJlc3NQb29scyI6WyJkZWZhdWx0Il19fV0=
kind: Secret
metadata:
  creationTimestamp: '2027-01-05T11:43:15Z'
  labels:
    app.kubernetes.io/component: configure
    app.kubernetes.io/instance: metallb
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: metallb
    app.kubernetes.io/version: 0.4.0
    helm.sh/chart: metallb-0.4.0
  name: metallb-helm-configuration
  namespace: metallb-system
  resourceVersion: '25'
  uid: db788f83-7cb8-4cf1-8c29-2e2d487c5b3d
type: Opaque
---
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  creationTimestamp: '2027-01-05T11:43:15Z'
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
          f:ownerReferences:
            k:{"uid":"db788f83-7cb8-4cf1-8c29-2e2d487c5b3d"}:
              '.': {}
              f:apiVersion: {}
              f:kind: {}
              f:name: {}
              f:uid: {}
        f:spec:
          f:addresses: {}
      manager: metallb-configure
      operation: Apply
      time: '2027-01-05T11:43:15Z'
  name: default
  namespace: metallb-system
  ownerReferences:
    - apiVersion: v1
      kind: Secret
      name: metallb-helm-configuration
      uid: db788f83-7cb8-4cf1-8c29-2e2d487c5b3d
  resourceVersion: '26'
  uid: bef5ee45-b41a-4fac-95d5-61b389557b22
spec:
  addresses:
    - 192.168.10.240-192.168.10.245
  autoAssign: true
  avoidBuggyIPs: false
---
apiVersion: metallb.io/v1beta1
kind: L2Advertisement
metadata:
  creationTimestamp: '2027-01-05T11:43:15Z'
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
          f:ownerReferences:
            k:{"uid":"db788f83-7cb8-4cf1-8c29-2e2d487c5b3d"}:
              '.': {}
              f:apiVersion: {}
              f:kind: {}
              f:name: {}
              f:uid: {}
        f:spec:
          f:ipAddressPools: {}
      manager: metallb-configure
      operation: Apply
      time: '2027-01-05T11:43:15Z'
  name: default
  namespace: metallb-system
  ownerReferences:
    - apiVersion: v1
      kind: Secret
      name: metallb-helm-configuration
      uid: db788f83-7cb8-4cf1-8c29-2e2d487c5b3d
  resourceVersion: '27'
  uid: 62d5bdd1-cdc7-4053-92ae-b28def591ee1
spec:
  ipAddressPools:
    - default
