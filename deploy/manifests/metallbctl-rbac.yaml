# Written by tools/generate/manifests.ts from deploy/helm/metallb; change it there.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: metallbctl
  namespace: metallb-system
  labels:
    app: metallb
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: metallb-system:metallbctl
  labels:
    app: metallb
rules:
  - nonResourceURLs:
      - /debug/v1/state
      - /metrics
    verbs:
      - get
  - nonResourceURLs:
      - /debug/v1/probe
    verbs:
      - get
      - post
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: metallb-system:metallbctl
  labels:
    app: metallb
subjects:
  - kind: ServiceAccount
    name: metallbctl
    namespace: metallb-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: metallb-system:metallbctl
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: metallbctl-connect
  namespace: metallb-system
  labels:
    app: metallb
rules:
  - apiGroups:
      - ''
    resources:
      - pods
    verbs:
      - get
      - list
  - apiGroups:
      - ''
    resources:
      - pods/portforward
    verbs:
      - get
      - create
  - apiGroups:
      - metallb.io
    resources:
      - configurationstates
    verbs:
      - get
      - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: metallbctl-token
  namespace: metallb-system
  labels:
    app: metallb
rules:
  - apiGroups:
      - ''
    resources:
      - serviceaccounts/token
    resourceNames:
      - metallbctl
    verbs:
      - create
