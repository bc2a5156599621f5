{{/* A note for each value whose name is nearly that of a real one. Helm ignores unknown values without a word. */}}
{{- define "metallb.misspelt" -}}
{{- $known := dict }}
{{- range .Files.Get "files/values.json" | fromJsonArray }}
{{- $known = set $known (include "metallb.misspelt.key" .) . }}
{{- end }}
{{- include "metallb.misspelt.below" (dict "known" $known "prefix" "" "values" .Values) }}
{{- end }}

{{- define "metallb.misspelt.below" -}}
{{- range $name, $value := .values }}
{{- $path := print $.prefix $name }}
{{- $real := "" }}
{{- /* The value may also be one level too deep, or lack the level speaker. Parent charts set `enabled`. */}}
{{- range list $path (regexReplaceAll "^(controller|speaker|metallb)[.]" $path "") (ne $path "enabled" | ternary (print "speaker." $path) "") }}
{{- $real = $real | default (get $.known (include "metallb.misspelt.key" .)) }}
{{- end }}
{{- if and $real (ne $real $path) }}

The value {{ $path }} has no effect. Did you mean {{ $real }}?
{{- else if kindIs "map" $value }}
{{- include "metallb.misspelt.below" (dict "known" $.known "prefix" (print $path ".") "values" $value) }}
{{- end }}
{{- end }}
{{- end }}

{{/* The same for names that differ only in case, hyphens, underscores, or an s or d at the end of a word. */}}
{{- define "metallb.misspelt.key" -}}
{{ print (lower .) "." | replace "-" "" | replace "_" "" | replace "s." "." | replace "d." "." }}
{{- end }}
