{{/*
Speakers without a CPU request lose the processor first on a busy node, and are then taken for dead. They get a request and a
PriorityClass where the cluster shows that their Pods will still be admitted, and will evict nothing.
*/}}

{{- define "metallb.priority.millicores" }}100{{ end }}

{{/*
The decision, as JSON: `class` and `cpu` if the chart adds them, and the `obstacle` to the request. The first call stores it in
the values, so that the notes tell of the same decision, and Pods are listed once.
*/}}
{{- define "metallb.priority" -}}
{{- if not (hasKey .Values "_priority") }}
{{- $_ := set .Values "_priority" (include "metallb.priority.decide" .) }}
{{- end }}
{{- .Values._priority }}
{{- end }}

{{- define "metallb.priority.decide" -}}
{{- $speaker := .Values.speaker }}
{{- $name := include "metallb.component.fullname" (list . "speaker") }}
{{- $added := dict }}
{{- if not $speaker.priorityClassName }}
{{- $_ := set $added "class" (print .Release.Namespace "-" $name) }}
{{- end }}
{{- if not (contains `"cpu"` (toJson $speaker.resources)) }}
{{- $_ := set $added "cpu" (print (include "metallb.priority.millicores" .) "m") }}
{{- end }}
{{- if kindIs "bool" $speaker.prioritize }}
{{- $added = ternary $added dict $speaker.prioritize }}
{{- else }}
{{- /* What the running speakers have got stays: a quota that was added since may demand it. */}}
{{- $pod := dig "spec" "template" "spec" dict (lookup "apps/v1" "DaemonSet" .Release.Namespace $name) }}
{{- $resources := dig "resources" dict ($pod.containers | default (list dict) | first) }}
{{- $hasClass := and $added.class (eq $added.class (get $pod "priorityClassName")) }}
{{- $hasRequest := eq (get $added "cpu") (dig "requests" "cpu" "" $resources) }}
{{- $obstacle := "" }}
{{- if not $hasClass }}
{{- $obstacle = include "metallb.priority.classObstacle" (list . $pod) }}
{{- if $obstacle }}{{ $_ := unset $added "class" }}{{ end }}
{{- end }}
{{- if and $added.cpu (not $hasRequest) }}
{{- with or $obstacle (include "metallb.priority.requestObstacle" (list . $resources)) }}
{{- $added = set (omit $added "cpu") "obstacle" . }}
{{- end }}
{{- end }}
{{- end }}
{{- toJson $added }}
{{- end }}

{{/* (list . $runningPodSpec). Only with our class is a speaker with a request sure to get its place on a node that has filled up. */}}
{{- define "metallb.priority.classObstacle" -}}
{{- $root := first . }}
{{- if or $root.Values.speaker.priorityClassName (last .).priorityClassName -}}
they have another priority class
{{- else if not $root.Values.rbac.create -}}
Helm may lack the permission to look at the cluster (rbac.create is false)
{{- else if not (lookup "v1" "Namespace" "" "kube-system") -}}
Helm cannot see the cluster
{{- else -}}
{{ include "metallb.priority.policy" (list $root "ResourceQuota") }}
{{- end }}
{{- end }}

{{/* (list . $runningResources) */}}
{{- define "metallb.priority.requestObstacle" -}}
{{- if contains `"cpu"` (toJson (last .)) -}}
the running DaemonSet has CPU settings of its own
{{- else -}}
{{ or
  (include "metallb.priority.policy" (list (first .) "ResourceQuota"))
  (include "metallb.priority.policy" (list (first .) "LimitRange"))
  (include "metallb.priority.fullNode" .) }}
{{- end }}
{{- end }}

{{/* (list . "LimitRange") */}}
{{- define "metallb.priority.policy" -}}
{{ if (lookup "v1" (last .) (first .).Release.Namespace "").items }}the namespace has a {{ last . }}{{ end }}
{{- end }}

{{/* The sum of all requests of a Pod is never less than what the scheduler counts. Helm holds all Pods in memory for it. */}}
{{- define "metallb.priority.fullNode" -}}
{{- $nodes := (lookup "v1" "Node" "" "").items | default list }}
{{- if gt (len $nodes) 50 -}}
the cluster is too large to check its nodes for room
{{- else }}
{{- $used := dict }}
{{- range $pod := (lookup "v1" "Pod" "" "").items }}
{{- if and .spec.nodeName (not (has .status.phase (list "Succeeded" "Failed"))) }}
{{- $sum := include "metallb.millicores" (dig "overhead" "cpu" "0" .spec) | add (get $used .spec.nodeName) }}
{{- range concat (list .spec) .spec.containers (.spec.initContainers | default list) }}
{{- $sum = include "metallb.millicores" (dig "resources" "requests" "cpu" "0" .) | add $sum }}
{{- end }}
{{- $_ := set $used .spec.nodeName $sum }}
{{- end }}
{{- end }}
{{- $full := list }}
{{- range $nodes }}
{{- $free := sub (include "metallb.millicores" (dig "status" "allocatable" "cpu" "0" .)) (get $used .metadata.name) }}
{{- if lt $free (include "metallb.priority.millicores" . | int64) }}{{ $full = append $full .metadata.name }}{{ end }}
{{- end }}
{{- with $full }}node {{ first . }} has no room for it{{ end }}
{{- end }}
{{- end }}

{{/* Of a quantity as the API server writes it: 2, or 1500m. */}}
{{- define "metallb.millicores" -}}
{{ if hasSuffix "m" . }}{{ trimSuffix "m" . }}{{ else }}{{ mul . 1000 }}{{ end }}
{{- end }}
