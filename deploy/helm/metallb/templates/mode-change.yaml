{{- /* Helm deletes frr-k8s on all nodes at once, so it may go only after the last speaker has stopped using it. */}}
{{- if and .Release.IsUpgrade .Values.speaker.enabled (.Capabilities.APIVersions.Has "metallb.io/v1beta2/BGPPeer") }}
{{- $namespace := .Release.Namespace }}
{{- $peers := (lookup "metallb.io/v1beta2" "BGPPeer" $namespace "").items }}
{{- $running := include "metallb.running" . | fromJson }}
{{- $speaker := $running.speaker }}
{{- if and $speaker $peers (hasKey $running "frr-k8s") (not .Values.frrk8s.enabled) (not .Values.frrk8s.external) }}
{{- $status := $speaker.status }}
{{- $isSeen := ge (int $status.observedGeneration) (int $speaker.metadata.generation) }}
{{- $isRolledOut := and $isSeen (ge (int $status.updatedNumberScheduled) (int $status.desiredNumberScheduled)) }}
{{- if or (include "metallb.usesFrrK8s" $speaker) (not $isRolledOut) }}
{{- $upgrade := printf "  helm upgrade %s CHART -n %s --reset-then-reuse-values --set" .Release.Name $namespace }}
{{- fail (join "\n" (list
  "Removing frr-k8s now would withdraw the routes of all nodes at once. Move the speakers first, then remove it (CHART is this chart):"
  (printf "%s frrk8s.enabled=true,frrk8s.standby=true,speaker.frr.enabled=%t --wait --timeout 1h" $upgrade .Values.speaker.frr.enabled)
  (printf "%s frrk8s.enabled=false,frrk8s.standby=false" $upgrade)
)) }}
{{- end }}
{{- end }}
{{- end }}
