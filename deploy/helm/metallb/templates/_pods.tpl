{{/* What the pods of controller and speakers have in common. All take (list . "speaker"). */}}

{{- define "metallb.pod.metadata" -}}
{{- $root := first . -}}
{{- $values := get $root.Values (last .) -}}
{{- if or $root.Values.prometheus.scrapeAnnotations $values.podAnnotations }}
annotations:
  {{- if $root.Values.prometheus.scrapeAnnotations }}
  prometheus.io/scrape: 'true'
  prometheus.io/scheme: https
  prometheus.io/port: {{ $root.Values.prometheus.metricsPort | quote }}
  {{- end }}
  {{- with $values.podAnnotations }}
  {{- include "metallb.texts" . | nindent 2 }}
  {{- end }}
{{- end }}
labels:
  {{- include "metallb.component.selector" . | nindent 2 }}
  component: {{ last . }}
  {{- with $values.labels }}
  {{- include "metallb.texts" . | nindent 2 }}
  {{- end }}
{{- end }}

{{/* The fields of its spec that come from values as they are. */}}
{{- define "metallb.pod.spec" -}}
{{- $root := first . -}}
{{- $values := get $root.Values (last .) -}}
serviceAccountName: {{ include "metallb.component.account" . }}
terminationGracePeriodSeconds: {{ $values.terminationGracePeriodSeconds }}
nodeSelector:
  kubernetes.io/os: linux
  {{- with $values.nodeSelector }}
  {{- include "metallb.texts" . | nindent 2 }}
  {{- end }}
{{- with $root.Values.imagePullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
{{- range $field := list "securityContext" "priorityClassName" "runtimeClassName" }}
{{- with get $values $field }}
{{ $field }}: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}

{{/* Of its main container, with the arguments last: a template may add further ones. */}}
{{- define "metallb.program" -}}
{{- $root := first . -}}
{{- $values := get $root.Values (last .) -}}
{{ include "metallb.image" (list $root $values.image) }}
{{- with $values.command }}
command: [{{ . | quote }}]
{{- end }}
args:
  - --port={{ $root.Values.prometheus.metricsPort }}
  - --log-level={{ $values.logLevel | default "info" }}
  {{- if ne (int $values.livenessProbe.port) 17472 }}
  - --health-probe-port={{ $values.livenessProbe.port }}
  {{- end }}
  {{- with include "metallb.sharedFlags" $root }}{{ trim . | nindent 2 }}{{ end }}
  {{- if include "metallb.metricsSecret" . }}
  - --metrics-cert-dir=/etc/metrics
  {{- end }}
  {{- range $flag, $value := $values.flags }}
  {{- if not (kindIs "invalid" $value) }}
  - {{ printf "--%s=%s" $flag (include "metallb.text" $value) | quote }}
  {{- end }}
  {{- end }}
{{- end }}

{{- define "metallb.probes" -}}
{{- $values := get (first .).Values (last .) -}}
{{- $host := eq (last .) "speaker" | ternary "127.0.0.1" "" -}}
{{- with $values.livenessProbe }}
{{- if .enabled }}
livenessProbe:
  httpGet: { path: /healthz, port: {{ .port }}{{ with $host }}, host: {{ . }}{{ end }} }
  {{- toYaml (omit . "enabled" "port") | nindent 2 }}
{{- if ($values.startupProbe).enabled }}
startupProbe:
  httpGet: { path: /healthz, port: {{ .port }}{{ with $host }}, host: {{ . }}{{ end }} }
  {{- toYaml (merge (omit $values.startupProbe "enabled" "port") (pick . "timeoutSeconds")) | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}
{{- with $values.readinessProbe }}
{{- if .enabled }}
readinessProbe:
  httpGet: { path: /readyz, port: {{ .port | default $values.livenessProbe.port }}{{ with $host }}, host: {{ . }}{{ end }} }
  {{- toYaml (omit . "enabled" "port") | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}

{{/* The Secret with the certificate of its metrics, if there is one. */}}
{{- define "metallb.metricsSecret" -}}
{{ get (first .).Values.tls (printf "%sMetricsTLSSecret" (last .)) }}
{{- end }}

{{/* Arguments that every daemon gets. Takes the root. */}}
{{- define "metallb.sharedFlags" -}}
{{- with .Values.loadBalancerClass }}
- {{ printf "--lb-class=%s" . | quote }}
{{- end }}
{{- include "metallb.tlsFlags" .Values.tls }}
{{- end }}

{{/* Takes .Values.tls. */}}
{{- define "metallb.tlsFlags" -}}
{{- range $flag, $value := dict "cipher-suites" .cipherSuites "curve-preferences" .curvePreferences "min-version" .minVersion }}
{{- with $value }}
- {{ printf "--tls-%s=%s" $flag . | quote }}
{{- end }}
{{- end }}
{{- end }}

{{/* Takes the root. */}}
{{- define "metallb.controller.replicas" -}}
{{- with .Values.controller }}
{{- if kindIs "invalid" .replicas }}
{{- $isUpstream := has "quay.io/metallb/controller" (list .image.repository (include "metallb.repository" (list $ .image))) }}
{{- and $.Values.rbac.create (not $isUpstream) | ternary 2 1 }}
{{- else }}
{{- .replicas }}
{{- end }}
{{- end }}
{{- end }}

{{/* Takes the root. */}}
{{- define "metallb.hasNodeAgent" -}}
{{- if or .Values.returnPath.enabled (include "metallb.protection" (list $ "keepConnections.enabled")) (include "metallb.protection" (list $ "avoidDeadNodes.enabled")) (.Values.ping).enabled }}true{{ end }}
{{- end }}

{{/* The return path runs wherever a speaker does. Takes .Values.speaker. */}}
{{- define "metallb.speaker.placement" -}}
hostNetwork: true
{{- if or .tolerateMaster .tolerations }}
tolerations:
  {{- if .tolerateMaster }}
  - { key: node-role.kubernetes.io/master, operator: Exists, effect: NoSchedule }
  - { key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule }
  {{- end }}
  {{- with .tolerations }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}
{{- with .affinity }}
affinity: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* For the speaker and the node agent. With --reuse-values, the stored values of 0.1.0 have no port. */}}
{{- define "metallb.keepConnections.flag" -}}
--keep-connections-port={{ (.Values.keepConnections).port | default 7948 }}
{{- end }}

{{- define "metallb.avoidDeadNodes.flag" -}}
--avoid-dead-nodes-port={{ (.Values.avoidDeadNodes).port | default 7949 }}
{{- end }}
