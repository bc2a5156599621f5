{{- with .Values.prometheus.dashboards }}
{{- if .enabled }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "metallb.fullname" $ }}-dashboards
  namespace: {{ .namespace | default $.Release.Namespace | quote }}
  labels:
    {{- include "metallb.labels" $ | nindent 4 }}
    {{- with .labels }}
    {{- include "metallb.texts" . | nindent 4 }}
    {{- end }}
  {{- with .annotations }}
  annotations: {{- include "metallb.texts" . | nindent 4 }}
  {{- end }}
data: {{- ($.Files.Glob "files/dashboards/*.json").AsConfig | nindent 2 }}
{{- end }}
{{- end }}
