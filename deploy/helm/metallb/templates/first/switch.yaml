{{- /* Refuses switches from upstream's chart that would go wrong. Helm renders folders first, so no other error hides these. */}}

{{- /* --reuse-values replaces the defaults of this chart by those of the old one, with its images and ports. */}}
{{- if not (hasKey .Values "returnPath") }}
{{- fail "--reuse-values also keeps the defaults of upstream's chart. Use --reset-then-reuse-values (Helm 3.14 or newer), which keeps only your own values" }}
{{- end }}

{{- /* Until 0.15 the default was FRR mode, without frr-k8s. Values that do not name a mode would now mean another one. */}}
{{- $running := lookup "apps/v1" "DaemonSet" .Release.Namespace (include "metallb.component.fullname" (list . "speaker")) }}
{{- $isOld := dig "metadata" "labels" "helm.sh/chart" "" $running | regexMatch `^metallb-0\.1[345]\.` }}
{{- if and $isOld .Values.frrk8s.enabled }}
{{- $mode := "native" }}
{{- range $running.spec.template.spec.containers }}
{{- range .env }}
{{- if eq .name "METALLB_BGP_TYPE" }}
{{- $mode = .value }}
{{- end }}
{{- end }}
{{- end }}
{{- if ne $mode "frr-k8s" }}
{{- fail (printf `this release runs in %[1]s mode, and these values would change it to frr-k8s mode.
To keep %[1]s mode, add: --set speaker.frr.enabled=%[2]t,frrk8s.enabled=false
To change to frr-k8s mode, first switch with that option, and then upgrade again with: --set speaker.frr.enabled=false,frrk8s.enabled=true` $mode (eq $mode "frr")) }}
{{- end }}
{{- end }}
