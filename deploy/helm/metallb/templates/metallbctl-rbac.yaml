{{- if .Values.rbac.create }}
# Speakers accept only tokens. For users without one, metallbctl requests a token of this account, which it knows by name.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: metallbctl
  namespace: {{ .Release.Namespace }}
  labels: {{- include "metallb.labels" . | nindent 4 }}
automountServiceAccountToken: false
---
# Only a ClusterRole can grant paths. `post` allows captures, and test packets in another host's name.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: '{{ include "metallb.fullname" . }}:metallbctl'
  labels: {{- include "metallb.labels" . | nindent 4 }}
rules:
  - { nonResourceURLs: [/debug/v1/state, /metrics], verbs: [get] }
  - { nonResourceURLs: [/debug/v1/probe], verbs: [get, post] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: '{{ include "metallb.fullname" . }}:metallbctl'
  labels: {{- include "metallb.labels" . | nindent 4 }}
subjects:
  - { kind: ServiceAccount, name: metallbctl, namespace: {{ .Release.Namespace }} }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: '{{ include "metallb.fullname" . }}:metallbctl' }
---
# Administrators bind these two Roles to users. The names of Pods change, so this one cannot list them.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: metallbctl-connect
  namespace: {{ .Release.Namespace }}
  labels: {{- include "metallb.labels" . | nindent 4 }}
rules:
  - { apiGroups: [''], resources: [pods], verbs: [get, list] }
  - { apiGroups: [''], resources: [pods/portforward], verbs: [get, create] }
  - { apiGroups: [metallb.io], resources: [configurationstates], verbs: [get, list] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: metallbctl-token
  namespace: {{ .Release.Namespace }}
  labels: {{- include "metallb.labels" . | nindent 4 }}
rules:
  - { apiGroups: [''], resources: [serviceaccounts/token], resourceNames: [metallbctl], verbs: [create] }
{{- end }}
