{{/* A registry takes the place of the repository's host, as in the parent chart: (list . .Values.frrk8s.image) */}}
{{- define "frrk8s.image" -}}
{{- $image := last . -}}
{{- $name := $image.repository }}
{{- $registry := ((first .).Values.global).imageRegistry | default $image.registry | default "" | trimSuffix "/" }}
{{- if and $registry (not (hasPrefix (print $registry "/") $name)) }}
{{- $name = print $registry "/" (regexReplaceAll "^(localhost|[^/]*[.:][^/]*)/" $name "") }}
{{- end -}}
image: {{ printf "%s:%s" $name ($image.tag | default (first .).Chart.AppVersion) | quote }}
{{- with $image.pullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
{{- end }}

{{/* What the pods of the daemon and of the webhook have in common. */}}
{{- define "frrk8s.pod" -}}
{{- with .Values.frrk8s -}}
serviceAccountName: {{ include "frrk8s.account" $ }}
hostNetwork: true
{{- with $.Values.imagePullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
{{- range $field := list "priorityClassName" "runtimeClassName" }}
{{- with get $.Values.frrk8s $field }}
{{ $field }}: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}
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
{{- end }}
{{- end }}

{{/*
The affinity of the daemon. In a change to frr-k8s mode it starts on a node only when the old speaker has left it: its bfdd opens the
BFD ports as it starts, and would end the sessions of all nodes at once.
*/}}
{{- define "frrk8s.affinity" -}}
{{- $affinity := deepCopy (.Values.frrk8s.affinity | default dict) }}
{{- with include "metallb.oldSpeakers" . }}
{{- $required := "requiredDuringSchedulingIgnoredDuringExecution" }}
{{- $anti := $affinity.podAntiAffinity | default dict }}
{{- $_ := set $anti $required (append (get $anti $required | default list) (fromYaml .)) }}
{{- $_ = set $affinity "podAntiAffinity" $anti }}
{{- end }}
{{- with $affinity }}{{ toYaml . }}{{ end }}
{{- end }}

{{- define "frrk8s.tls" -}}
{{- $tls := .Values.tls -}}
{{- $args := list -}}
{{- range $flag, $value := dict "cipher-suites" $tls.cipherSuites "curve-preferences" $tls.curvePreferences "min-version" $tls.minVersion }}
{{- if $value }}
{{- $args = append $args (printf "--tls-%s=%s" $flag $value) }}
{{- end }}
{{- end }}
{{- if $args }}
{{- toYaml $args }}
{{- end }}
{{- end }}
