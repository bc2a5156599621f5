{{/* Names and labels are those of upstream's chart: an upgrade from it, and back, finds its objects again. */}}

{{- define "metallb.name" -}}
{{ .Values.nameOverride | default .Chart.Name | trunc 63 | trimSuffix "-" }}
{{- end }}

{{- define "metallb.fullname" -}}
{{- $name := .Values.nameOverride | default .Chart.Name -}}
{{- $full := ternary .Release.Name (printf "%s-%s" .Release.Name $name) (contains $name .Release.Name) -}}
{{ .Values.fullnameOverride | default $full | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* Of selectors, which can never change. */}}
{{- define "metallb.selector" -}}
app.kubernetes.io/name: {{ include "metallb.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "metallb.labels" -}}
{{ include "metallb.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The same three for speakers: (list . "speaker") */}}
{{- define "metallb.component.fullname" -}}
{{ include "metallb.fullname" (first .) }}-{{ last . }}
{{- end }}

{{- define "metallb.component.selector" -}}
{{ include "metallb.selector" (first .) }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{- define "metallb.component.labels" -}}
{{ include "metallb.labels" (first .) }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{- define "metallb.component.account" -}}
{{- $account := (get (first .).Values (last .)).serviceAccount -}}
{{ $account.name | default (ternary (include "metallb.component.fullname" .) "default" $account.create) }}
{{- end }}

{{/* The Secret with the key of memberlist. */}}
{{- define "metallb.memberlist" -}}
{{ .Values.speaker.secretName | default (printf "%s-memberlist" (include "metallb.fullname" .)) | trunc 63 | trimSuffix "-" }}
{{- end }}

{{- define "metallb.bgpType" -}}
{{- if or (and .Values.frrk8s.enabled (not .Values.frrk8s.standby)) .Values.frrk8s.external }}frr-k8s
{{- else if and .Values.speaker.enabled .Values.speaker.frr.enabled }}frr
{{- end }}
{{- end }}

{{/* A number, text or yes and no, as text. */}}
{{- define "metallb.text" -}}
{{ kindIs "string" . | ternary . (toJson .) }}
{{- end }}

{{/* Labels or annotations, whose values have to be text. */}}
{{- define "metallb.texts" -}}
{{- $texts := dict }}
{{- range $name, $value := . }}
{{- $texts = set $texts $name (include "metallb.text" $value) }}
{{- end }}
{{- toYaml $texts }}
{{- end }}

{{/* Empty in `helm template`, and so under Argo CD. */}}
{{- define "metallb.seesCluster" -}}
{{ if lookup "v1" "Namespace" "" "kube-system" }}true{{ end }}
{{- end }}
