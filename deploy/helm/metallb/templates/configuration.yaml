{{- $me := list . "configure" }}
{{- $name := include "metallb.component.fullname" $me }}
{{- $labels := include "metallb.component.labels" $me }}
{{- $objects := include "metallb.configuration" . }}
{{- $former := include "metallb.configuration.former" . }}
{{- /* An earlier Job may have left objects without entries, and has then printed the code that deletes them. */}}
{{- $secret := lookup "v1" "Secret" .Release.Namespace "metallb-helm-configuration" }}
{{- $mayDelete := and .Values.acceptLoss (dig "data" "applied" "" $secret) }}
# Helm cannot create pools and peers itself before their CRDs and the webhook exist. The Job reads them here. Peers may have passwords.
# The Secret also exists without entries: it owns the objects that release 0.4.0 has stored, and Kubernetes would delete them with it.
apiVersion: v1
kind: Secret
metadata:
  name: metallb-helm-configuration
  namespace: {{ .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
data:
  objects: {{ b64enc $objects }}
{{- with .Values.acceptLoss }}
  # Argo CD compares no hooks, so it runs the Job again only if another object changes with the code.
  acceptLoss: {{ b64enc . }}
{{- end }}
{{- if or (ne $objects "[]") (ne ($former | default "[]") "[]") $mayDelete }}
{{- if $former }}
  former: {{ b64enc $former }}
{{- /* The output of helm template lacks this Job for rollbacks, because kubectl apply would run it too. */}}
---
{{ include "metallb.configure.job" (list . true) }}
{{- end }}
---
{{ include "metallb.configure.job" (list . false) }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
{{- if .Values.rbac.create }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
rules:
  - { apiGroups: [''], resources: [namespaces, nodes, services], verbs: [list] }
  - { apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
rules:
  - { apiGroups: [''], resources: [secrets], resourceNames: [metallb-helm-configuration], verbs: [get, patch] }
  - { apiGroups: [batch], resources: [jobs], verbs: [list, patch] }
  - apiGroups: [metallb.io]
    resources: [ipaddresspools, l2advertisements, bgpadvertisements, bgppeers, bfdprofiles, communities]
    verbs: [list, create, patch, delete]
{{- include "metallb.component.bindings" $me }}
{{- end }}
{{- if .Values.networkpolicies.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "metallb.configure.selector" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  egress:
    - ports:
        - { protocol: TCP, port: {{ .Values.networkpolicies.apiPort }} }
{{- end }}
{{- end }}
