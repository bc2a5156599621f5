apiVersion: v1
kind: ServiceAccount
metadata: { name: operator, namespace: metallb-system, labels: { app: metallb } }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: operator, namespace: metallb-system, labels: { app: metallb } }
rules:
  - { apiGroups: [metallb.io], resources: [metallbs], verbs: [get, list, watch] }
  - { apiGroups: [metallb.io], resources: [metallbs/status], verbs: [patch] }
  - { apiGroups: [apps], resources: [deployments, daemonsets], verbs: [create, delete, get, list, patch, watch] }
  - { apiGroups: [''], resources: [configmaps, secrets, services], verbs: [create, delete, get, list, patch] }
  - { apiGroups: [''], resources: [pods], verbs: [get] }
  # To find fields of a newer release.
  - apiGroups: [metallb.io]
    resources: [bfdprofiles, bgpadvertisements, bgppeers, communities, ipaddresspools, l2advertisements]
    verbs: [list]
  # To see whether speakers with a priority class and a CPU request would be admitted.
  - { apiGroups: [''], resources: [limitranges, resourcequotas], verbs: [list] }
  - { apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create, get, update] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: 'metallb-system:operator', labels: { app: metallb } }
rules:
  - { apiGroups: [''], resources: [namespaces], resourceNames: [metallb-system], verbs: [get] }
  - { apiGroups: [admissionregistration.k8s.io], resources: [validatingwebhookconfigurations], verbs: [create, list] }
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: [metallb-webhook-configuration, frr-k8s-validating-webhook-configuration]
    verbs: [delete, patch]
  # For spec.fastEndpointRemoval and spec.removeBackendEndpoints.
  # Kubernetes lets an account bind only roles that it may `bind`, or whose permissions it has itself.
  - { apiGroups: [rbac.authorization.k8s.io], resources: [clusterrolebindings], verbs: [list] }
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterrolebindings]
    resourceNames: ['metallb-system:fast-endpoint-removal', 'metallb-system:remove-backend-endpoints']
    verbs: [create, delete, patch]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterroles]
    resourceNames: ['metallb-system:fast-endpoint-removal', 'metallb-system:remove-backend-endpoints']
    verbs: [bind]
  - { apiGroups: [authentication.k8s.io], resources: [tokenreviews], verbs: [create] }
  - { apiGroups: [authorization.k8s.io], resources: [subjectaccessreviews], verbs: [create] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: operator, namespace: metallb-system, labels: { app: metallb } }
subjects: [{ kind: ServiceAccount, name: operator, namespace: metallb-system }]
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: operator }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: 'metallb-system:operator', labels: { app: metallb } }
subjects: [{ kind: ServiceAccount, name: operator, namespace: metallb-system }]
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: 'metallb-system:operator' }
