{{- with .Values.prometheus.prometheusRule }}
{{- if .enabled }}
{{- $fullname := include "metallb.fullname" $ }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $fullname }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "metallb.labels" $ | nindent 4 }}
    {{- with .additionalLabels }}
    {{- include "metallb.texts" . | nindent 4 }}
    {{- end }}
  {{- with .annotations }}
  annotations: {{- include "metallb.texts" . | nindent 4 }}
  {{- end }}
spec:
  groups:
    - name: {{ $fullname }}.rules
      rules:
        {{- include "metallb.alerts" $ | trim | nindent 8 }}
        {{- with .extraAlerts }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
{{- end }}
{{- end }}

{{- /* The monitors name the job after the label app.kubernetes.io/name, unless their jobLabel is another. */}}
{{- define "metallb.alert.jobs" -}}
{{- $fullname := include "metallb.fullname" . }}
{{- $name := include "metallb.name" . -}}
job=~"{{ $fullname }}.*{{ if ne $fullname $name }}|{{ $name }}{{ end }}"
{{- end }}

{{- define "metallb.alert.labels" -}}
{{- with .labels -}}
labels: {{- include "metallb.texts" . | nindent 2 }}
{{- end }}
{{- end }}

{{- define "metallb.alert.pools" -}}
{{- with .excludePools }}{pool!~{{ . | quote }}}{{ end }}
{{- end }}
