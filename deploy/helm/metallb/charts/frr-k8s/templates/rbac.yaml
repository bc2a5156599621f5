{{- if .Values.frrk8s.serviceAccount.create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "frrk8s.account" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "frrk8s.labels" . | nindent 4 }}
  {{- with .Values.frrk8s.serviceAccount.annotations }}
  annotations: {{- include "frrk8s.texts" . | nindent 4 }}
  {{- end }}
---
{{- end }}
{{- if .Values.rbac.create }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "frrk8s.fullname" . }}-controller
  labels: {{- include "frrk8s.labels" . | nindent 4 }}
rules:
  - { apiGroups: [''], resources: [nodes], verbs: [get, list, watch] }
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    verbs: [get, list, watch]
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: [frr-k8s-validating-webhook-configuration]
    verbs: [update]
  - apiGroups: [frrk8s.metallb.io]
    resources: [bgpsessionstates, frrnodestates]
    verbs: [create, delete, get, list, patch, update, watch]
  - apiGroups: [frrk8s.metallb.io]
    resources: [bgpsessionstates/status, frrnodestates/status]
    verbs: [get, patch, update]
  - { apiGroups: [frrk8s.metallb.io], resources: [frrconfigurations, frrk8sconfigurations], verbs: [get, list, watch] }
  - { apiGroups: [authentication.k8s.io], resources: [tokenreviews], verbs: [create] }
  - { apiGroups: [authorization.k8s.io], resources: [subjectaccessreviews], verbs: [create] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ include "frrk8s.fullname" . }}-controller
  labels: {{- include "frrk8s.labels" . | nindent 4 }}
subjects:
  - { kind: ServiceAccount, name: {{ include "frrk8s.account" . }}, namespace: {{ .Release.Namespace }} }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ include "frrk8s.fullname" . }}-controller }
{{- range $role := list "controller" "nodestate-cleaner" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "frrk8s.fullname" $ }}-{{ $role }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "frrk8s.labels" $ | nindent 4 }}
rules:
  - { apiGroups: [''], resources: [pods], verbs: [get, list, watch] }
  {{- if eq $role "controller" }}
  - { apiGroups: [''], resources: [secrets], verbs: [get, list, watch, update] }
  {{- else }}
  - { apiGroups: [frrk8s.metallb.io], resources: [frrnodestates], verbs: [get, list, watch, delete] }
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "frrk8s.fullname" $ }}-{{ $role }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "frrk8s.labels" $ | nindent 4 }}
subjects:
  - { kind: ServiceAccount, name: {{ include "frrk8s.account" $ }}, namespace: {{ $.Release.Namespace }} }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ include "frrk8s.fullname" $ }}-{{ $role }} }
{{- end }}
{{- end }}
