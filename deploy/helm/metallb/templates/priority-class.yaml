{{- $used := list }}
{{- range include "metallb.priority" . | fromJson }}{{ $used = append $used .class }}{{ end }}
{{- $speaker := include "metallb.priority.className" (list . "speaker") }}
{{- $controller := include "metallb.priority.className" (list . "controller") }}
{{- if has $speaker $used }}
---
# Not system-node-critical: an API server can demand a quota for that outside kube-system, and no client can see whether it does.
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: {{ $speaker }}
  labels: {{- include "metallb.labels" . | nindent 4 }}
description: The Pods of MetalLB, which bring the traffic of load balancers to a node.
value: 1000000000 # the highest below the system's classes
{{- end }}
{{- if has $controller $used }}
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: {{ $controller }}
  labels: {{- include "metallb.labels" . | nindent 4 }}
description: The controllers of MetalLB, which wait for room and evict no other Pod.
value: 1000000000
preemptionPolicy: Never
{{- end }}
