{{/* The objects of the values addresses and configuration, as a JSON list. */}}
{{- define "metallb.configuration" -}}
{{- $objects := list }}
{{- $short := dict }}
{{- with .Values.addresses }}
{{- $short = dict "ipAddressPools" (dict "addresses" .) "l2Advertisements" (dict "ipAddressPools" (list "default")) }}
{{- end }}
{{- range $key, $kind := dict
  "ipAddressPools" "IPAddressPool" "l2Advertisements" "L2Advertisement" "bgpAdvertisements" "BGPAdvertisement"
  "bgpPeers" "BGPPeer" "bfdProfiles" "BFDProfile" "communities" "Community" }}
{{- $entries := get ($.Values.configuration | default dict) $key | default dict | deepCopy }}
{{- with get $short $key }}
{{- if kindIs "map" $entries.default }}
{{- fail (printf "addresses and configuration.%s.default both define the %s default: remove one of them, or choose another name" $key $kind) }}
{{- end }}
{{- /* Null removes the advertisement. So does false, because Helm 3 forgets a null if reused values repeat it. */}}
{{- if not (and (eq $key "l2Advertisements") (hasKey $entries "default")) }}
{{- $entries = set $entries "default" (dict "spec" .) }}
{{- end }}
{{- end }}
{{- range $name, $entry := $entries }}
{{- /* An entry that is null has been removed. */}}
{{- if kindIs "map" $entry }}
{{- $metadata := dict "name" $name "namespace" $.Release.Namespace }}
{{- range $field, $texts := pick $entry "labels" "annotations" }}
{{- $metadata = set $metadata $field (include "metallb.texts" $texts | fromYaml) }}
{{- end }}
{{- $version := eq $kind "BGPPeer" | ternary "metallb.io/v1beta2" "metallb.io/v1beta1" }}
{{- $objects = append $objects (dict "apiVersion" $version "kind" $kind "metadata" $metadata "spec" ($entry.spec | default dict)) }}
{{- end }}
{{- end }}
{{- end }}
{{- toJson $objects }}
{{- end }}

{{/*
The entries before this upgrade, as a JSON list. Those in the cluster's Secret do not count if their Job has not succeeded.
Empty without a cluster, as in helm template: only then does lookup return no list at all.
*/}}
{{- define "metallb.configuration.former" -}}
{{- if lookup "v1" "Secret" .Release.Namespace "" }}
{{- $data := (lookup "v1" "Secret" .Release.Namespace "metallb-helm-configuration").data | default dict }}
{{- $hasFailed := and (hasKey $data "former") (ne (get $data "applied") (get $data "objects")) }}
{{- get $data (ternary "former" "objects" $hasFailed) | b64dec | default "[]" }}
{{- end }}
{{- end }}

{{/* The Job: (list . isRollback) */}}
{{- define "metallb.configure.job" -}}
{{- $root := first . }}
{{- $me := list $root "configure" }}
{{- $pod := include "metallb.configure.pod" . }}
{{- $hash := print (include "metallb.configuration" $root) $pod | sha256sum | trunc 8 -}}
apiVersion: batch/v1
kind: Job
metadata:
  # kubectl apply knows no hooks and cannot change a Job, so each change gets another name.
  name: {{ include "metallb.component.fullname" $me | trunc 50 | trimSuffix "-" }}-{{ $hash }}
  namespace: {{ $root.Release.Namespace }}
  labels:
    {{- include "metallb.component.labels" $me | nindent 4 }}
    {{- with $root.Values.controller.labels }}
    {{- include "metallb.texts" . | nindent 4 }}
    {{- end }}
    metallb.io/job: configure
  annotations:
    helm.sh/hook: {{ last . | ternary "post-rollback" "post-install,post-upgrade" }}
    # A Job that has succeeded stays too, because its log may have a warning with a code.
    # Helm is not asked to print that log: hook-output-log-policy crashes Flux's helm-controller (fluxcd/helm-controller#1562).
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  # The program itself repeats what may succeed later.
  backoffLimit: 0
  # A Job whose Pod never starts, as with a wrong image, must end too.
  activeDeadlineSeconds: 900
  ttlSecondsAfterFinished: 3600
  template: {{- $pod | nindent 4 }}
{{- end }}

{{/* Scripts wait until all Pods with the chart's name or instance label are ready, and a Pod that has finished never is. */}}
{{- define "metallb.configure.selector" -}}
app.kubernetes.io/name: {{ include "metallb.name" . | trunc 53 | trimSuffix "-" }}-configure
app.kubernetes.io/component: configure
{{- end }}

{{/*
The controller's Pod annotations, as JSON for the Job's Pod. Those of AppArmor and seccomp name a container, which the Pod must have.
So the controller's profile goes to the Job's container, and those of further containers are left out.
*/}}
{{- define "metallb.configure.annotations" -}}
{{- $annotations := dict }}
{{- range $name, $value := . }}
{{- if not (regexMatch `^container\.(apparmor|seccomp)\.security\.` $name) }}
{{- $_ := set $annotations $name $value }}
{{- else if eq (base $name) "controller" }}
{{- $_ := set $annotations (print (dir $name) "/configure") $value }}
{{- end }}
{{- end }}
{{- toJson $annotations }}
{{- end }}

{{/* The Pod of the Job. It runs where the controller may, with its image. */}}
{{- define "metallb.configure.pod" -}}
{{- $isRollback := last . }}
{{- with first . }}
{{- $me := list . "configure" }}
{{- $controller := .Values.controller -}}
metadata:
  labels:
    {{- include "metallb.configure.selector" . | nindent 4 }}
    {{- with $controller.labels }}
    {{- include "metallb.texts" . | nindent 4 }}
    {{- end }}
  {{- with include "metallb.configure.annotations" $controller.podAnnotations | fromJson }}
  annotations: {{- include "metallb.texts" . | nindent 4 }}
  {{- end }}
spec:
  {{- $pod := include "metallb.pod.spec" (list . "controller") | fromYaml }}
  {{- toYaml (omit $pod "serviceAccountName") | nindent 2 }}
  serviceAccountName: {{ include "metallb.component.fullname" $me }}
  restartPolicy: Never
  tolerations: {{ toJson $controller.tolerations }}
  affinity: {{ pick ($controller.affinity | default dict) "nodeAffinity" | toJson }}
  containers:
    - name: configure
      {{- include "metallb.image" (list . $controller.image) | nindent 6 }}
      command: [/configure]
      args:
        - --namespace={{ .Release.Namespace }}
        - --bgp-type={{ include "metallb.bgpType" . | default "native" }}
        - --strict-native={{ dig "flags" "strict-native" false $controller }}
        - --ignore-exclude-lb={{ dig "flags" "ignore-exclude-lb" (.Values.speaker.ignoreExcludeLB | default false) .Values.speaker }}
        {{- with dig "flags" "lb-class" .Values.loadBalancerClass $controller }}
        - {{ print "--lb-class=" . | quote }}
        {{- end }}
        {{- if $isRollback }}
        - --rollback
        {{- else if .Values.acceptLoss }}
        - {{ print "--accept-loss=" .Values.acceptLoss | quote }}
        {{- end }}
      terminationMessagePolicy: FallbackToLogsOnError
      resources: {{ toJson $controller.resources }}
      securityContext:
        allowPrivilegeEscalation: false
        capabilities: { drop: [ALL] }
        readOnlyRootFilesystem: true
{{- end }}
{{- end }}
