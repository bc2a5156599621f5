{{- /* Changes of the BGP mode that would take the routes of all nodes at once. */}}
{{- if and .Release.IsUpgrade .Values.speaker.enabled (.Capabilities.APIVersions.Has "metallb.io/v1beta2/BGPPeer") }}
{{- $namespace := .Release.Namespace }}
{{- $peers := (lookup "metallb.io/v1beta2" "BGPPeer" $namespace "").items }}
{{- $running := dict }}
{{- range (lookup "apps/v1" "DaemonSet" $namespace "").items }}
{{- if eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .) $.Release.Name }}
{{- $_ := set $running (dig "metadata" "labels" "app.kubernetes.io/component" "" .) . }}
{{- end }}
{{- end }}
{{- $speaker := $running.speaker }}
{{- $hasFrrK8s := hasKey $running "frr-k8s" }}

{{- /* The bfdd of frr-k8s opens the BFD ports as it starts, on all nodes. */}}
{{- if and $speaker .Values.frrk8s.enabled (not $hasFrrK8s) }}
{{- range $peers }}
{{- if .spec.bfdProfile }}
{{- fail (printf "BGPPeer %s uses BFD, whose ports frr-k8s needs on all nodes at once: remove bfdProfile from the BGPPeers until the mode has changed" .metadata.name) }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Helm deletes frr-k8s on all nodes at once, so it may go only after the last speaker has stopped using it. */}}
{{- if and $speaker $peers $hasFrrK8s (not .Values.frrk8s.enabled) (not .Values.frrk8s.external) }}
{{- $usesIt := false }}
{{- range $speaker.spec.template.spec.containers }}
{{- $usesIt = or $usesIt (has (dict "name" "METALLB_BGP_TYPE" "value" "frr-k8s") (.env | default list)) }}
{{- end }}
{{- $status := $speaker.status }}
{{- $isSeen := ge (int $status.observedGeneration) (int $speaker.metadata.generation) }}
{{- $isRolledOut := and $isSeen (ge (int $status.updatedNumberScheduled) (int $status.desiredNumberScheduled)) }}
{{- if or $usesIt (not $isRolledOut) }}
{{- $upgrade := printf "  helm upgrade %s CHART -n %s --reset-then-reuse-values --set" .Release.Name $namespace }}
{{- fail (join "\n" (list
  "Removing frr-k8s now would withdraw the routes of all nodes at once. Move the speakers first, then remove it (CHART is this chart):"
  (printf "%s frrk8s.enabled=true,frrk8s.standby=true,speaker.frr.enabled=%t --wait --timeout 1h" $upgrade .Values.speaker.frr.enabled)
  (printf "%s frrk8s.enabled=false,frrk8s.standby=false" $upgrade)
)) }}
{{- end }}
{{- end }}
{{- end }}
