{{- /* helm template prints no notes, so these are comments in its output too. */}}
{{- range splitList "\n" (include "metallb.ignoredValues" .) | compact }}
# {{ . }}
{{- end }}
