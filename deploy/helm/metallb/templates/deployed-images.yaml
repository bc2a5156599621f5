{{- /* Without the images of npm run deploy a speaker would stop, and the Job that protects the pools could not start. */}}
{{- $image := .Values.speaker.image }}
{{- if and (hasPrefix "metallb-ts/" (include "metallb.repository" (list . $image))) (not $image.tag) }}
{{- $running := lookup "apps/v1" "DaemonSet" .Release.Namespace (include "metallb.component.fullname" (list . "speaker")) }}
{{- range dig "spec" "template" "spec" "containers" list $running }}
{{- if regexMatch `-deploy\.[0-9a-f]+$` .image }}
{{- fail (printf "this upgrade drops the values of npm run deploy, such as the image %s. Add --reset-then-reuse-values, or give your values to npm run deploy" .image) }}
{{- end }}
{{- end }}
{{- end }}
