# The same as in the cluster: without defaults, without a namespace, in the old version.
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: {name: blue, annotations: {kubectl.kubernetes.io/last-applied-configuration: other}}
spec: {addresses: [192.0.2.0/24], serviceAllocation: null}
---
apiVersion: metallb.io/v1beta1
kind: BGPAdvertisement
metadata: {name: routed}
spec: {communities: ["65535:65281"], peers: []}
---
apiVersion: metallb.io/v1beta1
kind: BGPPeer
metadata: {name: tor}
spec:
  myASN: 64512
  peerASN: 64513
  peerAddress: 198.51.100.1
  sourceAddress: 198.51.100.2
  routerID: 10.0.0.1
  holdTime: 1m30s
  password: hunter2
---
# Not an object of MetalLB, but it changes the configuration.
apiVersion: v1
kind: Node
metadata: {name: n3, labels: {rack: b}}
---
# Changed.
apiVersion: metallb.io/v1beta2
kind: BGPPeer
metadata: {name: unnumbered, labels: {rack: b}, annotations: {note: new}}
spec: {myASN: 64512, dynamicASN: external, interface: eth1, connectTime: 10s, password: hunter3}
---
apiVersion: v1
kind: Secret
metadata: {name: bgp}
type: kubernetes.io/basic-auth
data: {username: YQ==, password: bmV3}
stringData: {note: hunter4}
---
# New.
apiVersion: v1
kind: ConfigMap
metadata: {name: notes, namespace: shop}
data: {a: b}
