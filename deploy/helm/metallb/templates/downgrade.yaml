{{- /* Refuses to replace a newer release, of upstream or ours, if something that it has would be lost. */}}
{{- if not .Values.allowDowngrade }}
{{- with print (include "metallb.olderFrrK8s" .) (include "metallb.droppedFields" .) }}
{{- fail (printf "the cluster has a newer release than this chart, which would:%s\nUse a newer chart, or accept that with: --set allowDowngrade=true" .) }}
{{- end }}
{{- end }}
