{{/*
A Pod without any request or limit is BestEffort, and loses the processor first on a busy node: speakers are taken for dead, and
liveness probes fail. So where Helm sees room, speakers, controllers and node agents get a CPU request, and with it a PriorityClass,
so that none stays Pending when a node fills up. Elsewhere a request could evict a Pod, so they only become Burstable.
Where Helm sees the cluster, it adds only what will still be admitted.

Controllers have a class of their own, which never preempts. A Deployment creates a new Pod while the old one still has its
room, so on a full node each update would evict another Pod. With this class the new Pod waits, and is first in line for that room.
*/}}

{{/*
The resources that make a Pod Burstable and ask for no room. The limit is four times the largest one of the sizing table, and
Node.js allows its heap half of it. Without the request of 0, Kubernetes would request the whole limit. The request for CPU is 0
by its absence, so that the default of a LimitRange still applies.
*/}}
{{- define "metallb.priority.burstable" -}}
{"limits":{"memory":"2Gi"},"requests":{"memory":"0"}}
{{- end }}

{{/* (list . "speaker") */}}
{{- define "metallb.priority.className" -}}
{{ (first .).Release.Namespace }}-{{ include "metallb.component.fullname" . }}
{{- end }}

{{/*
The decision, as JSON. For each component: `class`, `cpu` and `burstable` if the chart adds them, and the `obstacle` to the request.
For a single controller also `noSurge`. The first call stores it in the values, so that the notes tell of the same decision.
*/}}
{{- define "metallb.priority" -}}
{{- if not (hasKey .Values "_priority") }}
{{- $decision := dict }}
{{- $room := dict }}
{{- range include "metallb.priority.workloads" . | fromYamlArray }}
{{- $added := include "metallb.priority.decide" (list $ . $room) | fromJson }}
{{- if and .surges $added.class }}
{{- $_ := set $added "noSurge" (include "metallb.priority.noSurge" (list $ . $room $added)) }}
{{- end }}
{{- $_ := set $decision .component $added }}
{{- end }}
{{- $_ := set .Values "_priority" (toJson $decision) }}
{{- end }}
{{- .Values._priority }}
{{- end }}

{{/* (list . "speaker"). The line of its Pod spec. */}}
{{- define "metallb.priority.class" -}}
{{- with dig (last .) "class" "" (include "metallb.priority" (first .) | fromJson) -}}
priorityClassName: {{ . }}
{{- end }}
{{- end }}

{{/* (list . "speaker" $ownResources). Those of its container, as JSON. */}}
{{- define "metallb.priority.resources" -}}
{{- $resources := deepCopy (last . | default dict) }}
{{- $added := get (include "metallb.priority" (first .) | fromJson) (index . 1) }}
{{- if $added.cpu }}
{{- $resources = merge $resources (dict "requests" (dict "cpu" $added.cpu)) }}
{{- else if $added.burstable }}
{{- $resources = include "metallb.priority.burstable" . | fromJson }}
{{- end }}
{{- toJson $resources }}
{{- end }}

{{/* In the order in which they get the room of a node. */}}
{{- define "metallb.priority.workloads" -}}
{{- $small := 25 }}
{{- if .Values.speaker.enabled }}
- component: speaker
  kind: DaemonSet
  class: speaker
  millicores: 100
  podsOnNode: 1
  own: {{ pick .Values.speaker "priorityClassName" "resources" | toJson }}
{{- end }}
{{- if include "metallb.hasNodeAgent" . }}
- component: return-path
  kind: DaemonSet
  class: speaker
  millicores: {{ $small }}
  podsOnNode: 1
  own: {{ dict "priorityClassName" .Values.speaker.priorityClassName "resources" .Values.returnPath.resources | toJson }}
{{- end }}
{{- if .Values.controller.enabled }}
- component: controller
  kind: Deployment
  class: controller
  surges: {{ eq (include "metallb.controller.replicas" .) "1" }}
  millicores: {{ $small }}
  podsOnNode: 2
  own: {{ pick .Values.controller "priorityClassName" "resources" | toJson }}
{{- end }}
{{- end }}

{{/* (list . $workload $room) */}}
{{- define "metallb.priority.decide" -}}
{{- $root := first . }}
{{- $workload := index . 1 }}
{{- $added := dict }}
{{- if not $workload.own.priorityClassName }}
{{- $_ := set $added "class" (include "metallb.priority.className" (list $root $workload.class)) }}
{{- end }}
{{- if not (contains `"cpu"` (toJson $workload.own.resources)) }}
{{- $_ := set $added "cpu" (print $workload.millicores "m") }}
{{- end }}
{{- if kindIs "bool" $root.Values.speaker.prioritize }}
{{- $added = ternary $added dict $root.Values.speaker.prioritize }}
{{- else }}
{{- /* What the running Pods have got stays: a quota that was added since may demand it. */}}
{{- $name := include "metallb.component.fullname" (list $root $workload.component) }}
{{- $pod := dig "spec" "template" "spec" dict (lookup "apps/v1" $workload.kind $root.Release.Namespace $name) }}
{{- $resources := dig "resources" dict ($pod.containers | default (list dict) | first) }}
{{- $request := dig "requests" "cpu" "" $resources }}
{{- $hasClass := and $added.class (eq (get $pod "priorityClassName") $added.class) }}
{{- $obstacle := "" }}
{{- if not $hasClass }}
{{- $obstacle = include "metallb.priority.classObstacle" (list $root $workload (last .) $pod) }}
{{- if $obstacle }}{{ $_ := unset $added "class" }}{{ end }}
{{- end }}
{{- if $added.cpu }}
{{- if eq $request $added.cpu }}
{{- with include "metallb.priority.updateObstacle" . }}
{{- $added = set (omit $added "cpu") "obstacle" . }}
{{- end }}
{{- else }}
{{- with or $obstacle (include "metallb.priority.requestObstacle" (append . $resources)) }}
{{- $added = set (omit $added "cpu") "obstacle" . }}
{{- end }}
{{- end }}
{{- end }}
{{- if not (or $added.cpu $workload.own.resources) }}
{{- $_ := set $added "burstable" (include "metallb.priority.mayBeBurstable" (list $root $workload $resources)) }}
{{- end }}
{{- end }}
{{- toJson $added }}
{{- end }}

{{/*
(list . $workload $runningResources). Not empty if the Pods are Burstable by this chart already, or may become so. They must have
no resources from kubectl, and the namespace no LimitRange or quota, which could refuse the limit or the request of 0.
*/}}
{{- define "metallb.priority.mayBeBurstable" -}}
{{- $root := first . }}
{{- $running := last . }}
{{- $ourRequest := dict "requests" (dict "cpu" (print (index . 1).millicores "m")) }}
{{- if eq (toJson $running) (include "metallb.priority.burstable" .) -}}
true
{{- else if and $root.Values.rbac.create (or (not $running) (deepEqual $running $ourRequest)) }}
{{- if not (include "metallb.priority.anyPolicy" $root) }}true{{ end }}
{{- end }}
{{- end }}

{{/*
(list . $workload $room). Controllers give up their request if all nodes are full. A new one would wait, and take the
room that a speaker leaves during its own update. The next speaker would then evict another Pod.
*/}}
{{- define "metallb.priority.updateObstacle" -}}
{{- $root := first . }}
{{- $workload := index . 1 }}
{{- $room := last . }}
{{- if and (eq $workload.kind "Deployment") $root.Values.rbac.create (not (include "metallb.priority.policy" (list $root "ResourceQuota"))) }}
{{- include "metallb.priority.readRoom" $room }}
{{- if and $room.node (lt (add $room.millicores $room.moreOnEmptiest) (int64 $workload.millicores)) -}}
no node has room for another one
{{- end }}
{{- end }}
{{- end }}

{{/*
(list . $workload $room $added). Not empty if a new Pod may find no room beside the old one, so that the old one must go first.
Only CPU requests are counted, and only where the chart may look at the cluster.
*/}}
{{- define "metallb.priority.noSurge" -}}
{{- $root := first . }}
{{- $workload := index . 1 }}
{{- if $workload.own.resources -}}
true
{{- else if (last .).cpu }}
{{- $mayLook := and $root.Values.rbac.create (not (kindIs "bool" $root.Values.speaker.prioritize)) }}
{{- $onePod := dict "millicores" $workload.millicores "podsOnNode" 1 }}
{{- if or (not $mayLook) (include "metallb.priority.takeRoom" (list $onePod (index . 2))) -}}
true
{{- end }}
{{- end }}
{{- end }}

{{/*
(list . $workload $room $runningPodSpec). Only with our class is a Pod with a request sure to get its place on a node that has
filled up. With it, a new DaemonSet would evict a Pod from a node that is at its limit of Pods.
*/}}
{{- define "metallb.priority.classObstacle" -}}
{{- $root := first . }}
{{- $workload := index . 1 }}
{{- if or $workload.own.priorityClassName (last .).priorityClassName -}}
they have another priority class
{{- else if not $root.Values.rbac.create -}}
Helm may lack the permission to look at the cluster (rbac.create is false)
{{- else if include "metallb.priority.policy" (list $root "ResourceQuota") -}}
the namespace has a ResourceQuota
{{- else if not (include "metallb.seesCluster" .) -}}
Helm cannot see whether the nodes have room
{{- else if eq $workload.kind "DaemonSet" }}
{{- $room := index . 2 }}
{{- include "metallb.priority.readRoom" $room }}
{{- if $room.crowdedNode -}}
node {{ $room.crowdedNode }} is at or near its limit of Pods
{{- else if $room.isUnknown -}}
the cluster is too large to check its nodes for room
{{- end }}
{{- end }}
{{- end }}

{{/* (list . $workload $room $runningResources) */}}
{{- define "metallb.priority.requestObstacle" -}}
{{- if contains `"cpu"` (toJson (last .)) -}}
the running {{ (index . 1).kind }} has CPU settings of its own
{{- else -}}
{{ or (include "metallb.priority.anyPolicy" (first .)) (include "metallb.priority.takeRoom" (slice . 1 3)) }}
{{- end }}
{{- end }}

{{- define "metallb.priority.anyPolicy" -}}
{{ or (include "metallb.priority.policy" (list . "ResourceQuota")) (include "metallb.priority.policy" (list . "LimitRange")) }}
{{- end }}

{{/* (list . "LimitRange") */}}
{{- define "metallb.priority.policy" -}}
{{ if (lookup "v1" (last .) (first .).Release.Namespace "").items }}the namespace has a {{ last . }}{{ end }}
{{- end }}

{{/* Fills the $room that the workloads share, so that Pods are listed once. */}}
{{- define "metallb.priority.readRoom" -}}
{{- if not . }}{{ $_ := merge . (include "metallb.priority.room" . | fromJson) }}{{ end }}
{{- end }}

{{/* (list $workload $room). Returns the obstacle, if there is one. */}}
{{- define "metallb.priority.takeRoom" -}}
{{- $room := last . }}
{{- include "metallb.priority.readRoom" $room }}
{{- $needed := mul (first .).millicores (first .).podsOnNode }}
{{- if $room.isUnknown -}}
the cluster is too large to check its nodes for room
{{- else if and $room.node (lt (int64 $room.millicores) $needed) -}}
node {{ $room.node }} has no room for it
{{- else }}
{{- $_ := set $room "millicores" (sub $room.millicores $needed) }}
{{- end }}
{{- end }}

{{/*
The fullest `node` and its free `millicores`, as JSON. The emptiest node without a taint has `moreOnEmptiest` beyond that.
The sum of all requests of a Pod is never less than what the scheduler counts. A `crowdedNode` has no place for a speaker,
an agent, two controllers and the Job. Helm holds all Pods in memory for this.
*/}}
{{- define "metallb.priority.room" -}}
{{- $nodes := (lookup "v1" "Node" "" "").items | default list }}
{{- $room := dict "isUnknown" (gt (len $nodes) 50) }}
{{- if not $room.isUnknown }}
{{- $used := dict }}
{{- $counts := dict }}
{{- $mostFree := 0 }}
{{- range $pod := (lookup "v1" "Pod" "" "").items }}
{{- if and .spec.nodeName (not (has .status.phase (list "Succeeded" "Failed"))) }}
{{- $sum := include "metallb.millicores" (dig "overhead" "cpu" "0" .spec) | add (get $used .spec.nodeName) }}
{{- range concat (list .spec) .spec.containers (.spec.initContainers | default list) }}
{{- $sum = include "metallb.millicores" (dig "resources" "requests" "cpu" "0" .) | add $sum }}
{{- end }}
{{- $_ := set $used .spec.nodeName $sum }}
{{- $_ := set $counts .spec.nodeName (add1 (get $counts .spec.nodeName)) }}
{{- end }}
{{- end }}
{{- range $nodes }}
{{- if lt (sub (dig "status" "allocatable" "pods" "110" . | replace "k" "000") (get $counts .metadata.name)) 5 }}
{{- $_ := set $room "crowdedNode" .metadata.name }}
{{- end }}
{{- $free := sub (include "metallb.millicores" (dig "status" "allocatable" "cpu" "0" .)) (get $used .metadata.name) }}
{{- if or (not $room.node) (lt $free $room.millicores) }}
{{- $_ := set (set $room "node" .metadata.name) "millicores" $free }}
{{- end }}
{{- if not .spec.taints }}{{ $mostFree = max $mostFree $free }}{{ end }}
{{- end }}
{{- $_ := set $room "moreOnEmptiest" (max 0 (sub $mostFree $room.millicores)) }}
{{- end }}
{{- toJson $room }}
{{- end }}

{{/* Of a quantity as the API server writes it: 2, or 1500m. */}}
{{- define "metallb.millicores" -}}
{{ if hasSuffix "m" . }}{{ trimSuffix "m" . }}{{ else }}{{ mul . 1000 }}{{ end }}
{{- end }}
