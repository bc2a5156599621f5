{{/* A note for each value that the chart does not use. Helm ignores them without a word. None fails, because parent charts pass their own. */}}
{{- define "metallb.ignoredValues" -}}
{{- $known := dict }}
{{- range .Files.Get "files/values.json" | fromJsonArray }}
{{- $known = set $known (include "metallb.spellingKey" .) . }}
{{- end }}
{{- $gone := dict
  "prometheus.secureMetricsPort" "prometheus.metricsPort" "prometheus.rbacProxy" "" "speaker.frr.secureMetricsPort" "speaker.frr.metricsPort"
  "prometheus.speakerMetricsTLSSecret" "tls.speakerMetricsTLSSecret"
  "prometheus.controllerMetricsTLSSecret" "tls.controllerMetricsTLSSecret"
  "controller.tlsMinVersion" "tls.minVersion" "controller.tlsCipherSuites" "tls.cipherSuites"
  "psp" "" }}
{{- include "metallb.unknownValues" (dict "known" $known "gone" $gone "prefix" "" "values" .Values) }}
{{- range $kind, $entries := .Values.configuration }}
{{- range $name, $entry := $entries }}
{{- if kindIs "invalid" $entry }}

The value configuration.{{ $kind }}.{{ include "metallb.escaped" $name }} is empty, so it gives no object. For an object without settings, write {}.
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "metallb.unknownValues" -}}
{{- range $name, $value := .values }}
{{- /* The dots of a name are escaped as for --set. Otherwise `speaker.logLevel: debug` in a file would pass for the real value. */}}
{{- $path := print $.prefix (include "metallb.escaped" $name | replace "." `\.`) }}
{{- $real := "" }}
{{- /* The value may also be one level too deep, or lack the level speaker. */}}
{{- range list $path (regexReplaceAll "^(controller|speaker|metallb)[.]" $path "") (print "speaker." $path) }}
{{- $real = $real | default (get $.known (include "metallb.spellingKey" .)) }}
{{- end }}
{{- /* Helm copies `global` to each subchart, parent charts turn this one on with `enabled`, and _priority.tpl caches its result. */}}
{{- $isInternal := has $path (list "enabled" "_priority" "crds.global" "frr-k8s.global" "frr-k8s.crds.global") }}
{{- if or (eq $real $path) $isInternal (kindIs "invalid" $value) }}
{{- else if hasKey $.gone $path }}

The value {{ $path }} has no effect any more{{ with get $.gone $path }}: use {{ . }}{{ end }}.
{{- else if $real }}

The value {{ $path }} has no effect. Did you mean {{ $real }}?
{{- else if kindIs "map" $value }}
{{- include "metallb.unknownValues" (dict "known" $.known "gone" $.gone "prefix" (print $path ".") "values" $value) }}
{{- else }}

The value {{ $path }} is not known to this chart.
{{- end }}
{{- end }}
{{- end }}

{{/* The same for names that differ only in case, hyphens, underscores, escapes, or an s or d at the end of a word. */}}
{{- define "metallb.spellingKey" -}}
{{ print (lower .) "." | replace "-" "" | replace "_" "" | replace `\` "" | replace "s." "." | replace "d." "." }}
{{- end }}

{{/* A user's text without control characters, so that it stays in its line. */}}
{{- define "metallb.escaped" -}}
{{ quote . | trimPrefix `"` | trimSuffix `"` }}
{{- end }}
