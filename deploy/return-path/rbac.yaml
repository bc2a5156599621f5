# Written by tools/generate/manifests.ts from deploy/helm/metallb; change it there.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: return-path
  namespace: metallb-system
  labels:
    app: metallb
    component: return-path
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: metallb-system:return-path
  labels:
    app: metallb
    component: return-path
rules:
  - apiGroups:
      - ''
    resources:
      - services
      - nodes
    verbs:
      - list
      - watch
  - apiGroups:
      - discovery.k8s.io
    resources:
      - endpointslices
    verbs:
      - list
      - watch
  - apiGroups:
      - ''
    resources:
      - events
    verbs:
      - create
      - patch
  - apiGroups:
      - authentication.k8s.io
    resources:
      - tokenreviews
    verbs:
      - create
  - apiGroups:
      - authorization.k8s.io
    resources:
      - subjectaccessreviews
    verbs:
      - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: metallb-system:return-path
  labels:
    app: metallb
    component: return-path
subjects:
  - kind: ServiceAccount
    name: return-path
    namespace: metallb-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: metallb-system:return-path
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: return-path
  namespace: metallb-system
  labels:
    app: metallb
    component: return-path
rules:
  - apiGroups:
      - ''
    resources:
      - pods
    verbs:
      - get
  - apiGroups:
      - apps
    resources:
      - daemonsets
    resourceNames:
      - return-path
    verbs:
      - get
  - apiGroups:
      - ''
    resources:
      - namespaces
    verbs:
      - get
  - apiGroups:
      - metallb.io
    resources:
      - bgppeers
      - bgpadvertisements
      - ipaddresspools
    verbs:
      - list
      - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: return-path
  namespace: metallb-system
  labels:
    app: metallb
    component: return-path
subjects:
  - kind: ServiceAccount
    name: return-path
    namespace: metallb-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: return-path
