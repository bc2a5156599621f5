{{- /* Refuses switches from upstream's or Bitnami's chart that would go wrong. Helm renders folders first, so no other error hides these. */}}

{{- /* --reuse-values replaces the defaults of this chart by those of the old one, with its images and ports. */}}
{{- if not (hasKey .Values "returnPath") }}
{{- fail "--reuse-values also keeps the defaults of upstream's chart. Use --reset-then-reuse-values (Helm 3.14 or newer), which keeps only your own values" }}
{{- end }}

{{- /* Until 0.15 the default was FRR mode, and Bitnami's is native mode. Values that do not name a mode would now mean another one. */}}
{{- $running := lookup "apps/v1" "DaemonSet" .Release.Namespace (include "metallb.component.fullname" (list . "speaker")) }}
{{- if and (include "metallb.isBefore016" $running) .Values.speaker.enabled }}
{{- $old := "native" }}
{{- range $running.spec.template.spec.containers }}
{{- range .env }}
{{- if eq .name "METALLB_BGP_TYPE" }}
{{- $old = .value }}
{{- end }}
{{- end }}
{{- end }}
{{- $new := include "metallb.bgpType" . | default "native" }}
{{- if ne $old $new }}
{{- fail (printf `this release runs in %[1]s mode, and these values would change it to %[2]s mode.
To keep %[1]s mode, add: %[3]s
To change to %[2]s mode, first switch with that option, and then upgrade again with: %[4]s`
  $old $new (include "metallb.modeOption" $old) (include "metallb.modeOption" $new)) }}
{{- end }}
{{- end }}

{{- /* Not empty for a workload of upstream's charts 0.13 to 0.15, or of Bitnami's, which has other versions and container names. */}}
{{- define "metallb.isBefore016" -}}
{{ dig "metadata" "labels" "helm.sh/chart" "" . | regexFind `^metallb-0\.1[345]\.` }}
{{- range dig "spec" "template" "spec" "containers" list . }}
{{- if has .name (list "metallb-controller" "metallb-speaker") }}true{{ end }}
{{- end }}
{{- end }}

{{- define "metallb.modeOption" -}}
--set speaker.frr.enabled={{ eq . "frr" }},frrk8s.enabled={{ eq . "frr-k8s" }}
{{- end }}
