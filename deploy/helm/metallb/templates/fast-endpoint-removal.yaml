{{- if and (include "metallb.protection" (list $ "fastEndpointRemoval.enabled")) .Values.rbac.create }}
# The controller finds the Pods of a dead node in EndpointSlices, reads each one, and sets its condition Ready to False.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: '{{ include "metallb.fullname" . }}:fast-endpoint-removal'
  labels: {{- include "metallb.labels" . | nindent 4 }}
rules:
  - { apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch] }
  - { apiGroups: [''], resources: [pods], verbs: [get] }
  - { apiGroups: [''], resources: [pods/status], verbs: [patch] }
  # It leaves a Pod alone that a rollout could delete.
  - { apiGroups: [apps], resources: [daemonsets, statefulsets], verbs: [get] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: '{{ include "metallb.fullname" . }}:fast-endpoint-removal'
  labels: {{- include "metallb.labels" . | nindent 4 }}
subjects:
  - { kind: ServiceAccount, name: {{ include "metallb.component.account" (list . "controller") }}, namespace: {{ .Release.Namespace }} }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: '{{ include "metallb.fullname" . }}:fast-endpoint-removal' }
{{- end }}
