# The controller finds the Pods of a dead node in EndpointSlices, reads each one, and sets its condition Ready to False.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: 'metallb-system:fast-endpoint-removal', labels: { app: metallb } }
rules:
  - { apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch] }
  - { apiGroups: [''], resources: [pods], verbs: [get] }
  - { apiGroups: [''], resources: [pods/status], verbs: [patch] }
