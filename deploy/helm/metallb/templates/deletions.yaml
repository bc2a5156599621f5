{{- /* Refuses an upgrade that would delete pools, advertisements or peers. */}}
{{- $unrendered := include "metallb.unrenderedObjects" . }}
{{- $deleted := "" }}
{{- if .Release.IsUpgrade }}
{{- $deleted = print (include "metallb.deletedCrds" .) (include "metallb.deletedAddressPools" .) }}
{{- /* A parent chart may go on rendering the release's objects, which this chart cannot see. */}}
{{- if or .Chart.IsRoot $unrendered }}
{{- $deleted = print $deleted (include "metallb.deletedObjects" .) }}
{{- end }}
{{- end }}
{{- with print $deleted $unrendered }}
{{- fail (print "MetalLB's configuration would be lost, so nothing was changed." .) }}
{{- end }}
