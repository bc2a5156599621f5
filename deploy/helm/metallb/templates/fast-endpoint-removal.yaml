{{- if and .Values.fastEndpointRemoval.enabled .Values.rbac.create }}
# The rules are those of deploy/fast-endpoint-removal/role/role.yaml, where their reasons are.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: '{{ include "metallb.fullname" . }}:fast-endpoint-removal'
  labels: {{- include "metallb.labels" . | nindent 4 }}
rules:
  - { apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch] }
  - { apiGroups: [''], resources: [pods], verbs: [get] }
  - { apiGroups: [''], resources: [pods/status], verbs: [patch] }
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
