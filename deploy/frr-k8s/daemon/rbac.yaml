# Written by tools/generate/manifests.ts from deploy/helm/metallb; change it there.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: frr-k8s-daemon
  namespace: metallb-system
  labels:
    app: frr-k8s
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: frr-k8s-daemon-role
  labels:
    app: frr-k8s
rules:
  - apiGroups:
      - ''
    resources:
      - nodes
    verbs:
      - get
      - list
      - watch
  - apiGroups:
      - admissionregistration.k8s.io
    resources:
      - validatingwebhookconfigurations
    verbs:
      - get
      - list
      - watch
  - apiGroups:
      - admissionregistration.k8s.io
    resources:
      - validatingwebhookconfigurations
    resourceNames:
      - frr-k8s-validating-webhook-configuration
    verbs:
      - update
  - apiGroups:
      - frrk8s.metallb.io
    resources:
      - bgpsessionstates
      - frrnodestates
    verbs:
      - create
      - delete
      - get
      - list
      - patch
      - update
      - watch
  - apiGroups:
      - frrk8s.metallb.io
    resources:
      - bgpsessionstates/status
      - frrnodestates/status
    verbs:
      - get
      - patch
      - update
  - apiGroups:
      - frrk8s.metallb.io
    resources:
      - frrconfigurations
      - frrk8sconfigurations
    verbs:
      - get
      - list
      - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: frr-k8s-daemon-rolebinding
  labels:
    app: frr-k8s
subjects:
  - kind: ServiceAccount
    name: frr-k8s-daemon
    namespace: metallb-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: frr-k8s-daemon-role
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: frr-k8s-daemon-role
  namespace: metallb-system
  labels:
    app: frr-k8s
rules:
  - apiGroups:
      - ''
    resources:
      - pods
    verbs:
      - get
      - list
      - watch
  - apiGroups:
      - ''
    resources:
      - secrets
    verbs:
      - get
      - list
      - watch
      - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: frr-k8s-nodestate-cleaner-role
  namespace: metallb-system
  labels:
    app: frr-k8s
rules:
  - apiGroups:
      - ''
    resources:
      - pods
    verbs:
      - get
      - list
      - watch
  - apiGroups:
      - frrk8s.metallb.io
    resources:
      - frrnodestates
    verbs:
      - get
      - list
      - watch
      - delete
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: frr-k8s-daemon-rolebinding
  namespace: metallb-system
  labels:
    app: frr-k8s
subjects:
  - kind: ServiceAccount
    name: frr-k8s-daemon
    namespace: metallb-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: frr-k8s-daemon-role
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: frr-k8s-nodestate-cleaner-rolebinding
  namespace: metallb-system
  labels:
    app: frr-k8s
subjects:
  - kind: ServiceAccount
    name: frr-k8s-daemon
    namespace: metallb-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: frr-k8s-nodestate-cleaner-role
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: frr-k8s-proxy-role
  labels:
    app: frr-k8s
rules:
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
  name: frr-k8s-proxy-rolebinding
  labels:
    app: frr-k8s
subjects:
  - kind: ServiceAccount
    name: frr-k8s-daemon
    namespace: metallb-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: frr-k8s-proxy-role
