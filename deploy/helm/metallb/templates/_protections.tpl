{{/* Not empty if an option of highAvailability is on. Its own value, true or false, comes first. (list . "keepConnections.enabled") */}}
{{- define "metallb.protection" -}}
{{- $value := (first .).Values }}
{{- range splitList "." (last .) }}
{{- $value = get ($value | default dict) . }}
{{- end }}
{{- if kindIs "bool" $value | ternary $value (first .).Values.highAvailability }}on{{ end }}
{{- end }}

{{/* Not empty if highAvailability is on, or if the values turn on its options for the node agent one by one. */}}
{{- define "metallb.highAvailability" -}}
{{- $keeps := include "metallb.protection" (list . "keepConnections.enabled") }}
{{- $avoids := include "metallb.protection" (list . "avoidDeadNodes.enabled") }}
{{- if or .Values.highAvailability (and $keeps $avoids) }}on{{ end }}
{{- end }}
