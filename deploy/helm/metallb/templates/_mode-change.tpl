{{/* The term that selects the speakers from before a change to frr-k8s mode, by the number that Kubernetes gives each Pod template. */}}
{{- define "metallb.oldSpeakers" -}}
{{- $running := include "metallb.running" . | fromJson }}
{{- $speaker := $running.speaker }}
{{- if and $speaker (hasKey $running "frr-k8s") }}
{{- /* It selects no later speaker. It stays, because its removal would replace the Pods of frr-k8s. */}}
{{- $daemon := get $running "frr-k8s" }}
{{- /* Speakers that were deleted and installed again count from 1, and would stay Pending. */}}
{{- $isOlder := le $speaker.metadata.creationTimestamp $daemon.metadata.creationTimestamp }}
{{- range dig "spec" "template" "spec" "affinity" "podAntiAffinity" "requiredDuringSchedulingIgnoredDuringExecution" list $daemon }}
{{- if and $isOlder (contains "pod-template-generation" (toJson .)) }}{{ toYaml . }}{{ end }}
{{- end }}
{{- else if and $speaker (not (include "metallb.usesFrrK8s" $speaker)) }}
{{- $generation := dig "metadata" "annotations" "deprecated.daemonset.template.generation" "1" $speaker }}
topologyKey: kubernetes.io/hostname
labelSelector:
  matchLabels: {{ toJson $speaker.spec.selector.matchLabels }}
  matchExpressions:
    - { key: pod-template-generation, operator: In, values: {{ seq (int $generation) | splitList " " | toJson }} }
{{- end }}
{{- end }}

{{/* The DaemonSets of this release in the cluster, by component, as JSON. */}}
{{- define "metallb.running" -}}
{{- $running := dict }}
{{- range (lookup "apps/v1" "DaemonSet" .Release.Namespace "").items }}
{{- if eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .) $.Release.Name }}
{{- $_ := set $running (dig "metadata" "labels" "app.kubernetes.io/component" "" .) . }}
{{- end }}
{{- end }}
{{- toJson $running }}
{{- end }}

{{/* Not empty if this DaemonSet of speakers is in frr-k8s mode. */}}
{{- define "metallb.usesFrrK8s" -}}
{{- range .spec.template.spec.containers }}
{{- if has (dict "name" "METALLB_BGP_TYPE" "value" "frr-k8s") (.env | default list) }}true{{ end }}
{{- end }}
{{- end }}
