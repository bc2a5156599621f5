{{- $classes := list }}
{{- range include "metallb.priority" . | fromJson }}{{ $classes = append $classes .class }}{{ end }}
{{- with first (compact $classes) }}
# Not system-node-critical: an API server can demand a quota for that outside kube-system, and no client can see whether it does.
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: {{ . }}
  labels: {{- include "metallb.labels" $ | nindent 4 }}
description: The Pods of MetalLB, which bring the traffic of load balancers to a node.
value: 1000000000 # the highest below the system's classes
{{- end }}
