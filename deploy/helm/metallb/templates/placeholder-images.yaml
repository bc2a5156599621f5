{{- /* No node can pull a placeholder. A speaker would stop, and the Job that protects the pools could not start. */}}
{{- range $component, $kind := dict "controller" "Deployment" "speaker" "DaemonSet" }}
{{- if and $.Release.IsUpgrade (include "metallb.hasPlaceholder" (list $ $component)) }}
{{- /* By labels, because the upgrade may also drop a value that sets the names. */}}
{{- range (lookup "apps/v1" $kind $.Release.Namespace "").items }}
{{- $labels := .metadata.labels | default dict }}
{{- $isOurs := and (eq (get $labels "app.kubernetes.io/instance") $.Release.Name) (eq (get $labels "app.kubernetes.io/component") $component) }}
{{- range .spec.template.spec.containers }}
{{- if and $isOurs (eq .name $component) (not (include "metallb.isPlaceholder" .image)) }}
{{- fail (printf "this upgrade would replace the image %s by a placeholder, which no node can pull. Add --reset-then-reuse-values to keep your values, or set controller.image.repository and speaker.image.repository" .image) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
