{{- if .Values.controller.enabled }}
{{- $me := list . "controller" }}
{{- with .Values.controller }}
{{- $webhookMode := .webhookMode | default "enabled" }}
{{- $strategy := .strategy | default (dict "type" "RollingUpdate") }}
{{- $replicas := include "metallb.controller.replicas" $ }}
{{- $noSurge := or (gt (int $replicas) 1) (dig "controller" "noSurge" "" (include "metallb.priority" $ | fromJson)) }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "metallb.component.fullname" $me }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "metallb.component.labels" $me | nindent 4 }}
    {{- with .labels }}
    {{- include "metallb.texts" . | nindent 4 }}
    {{- end }}
spec:
  replicas: {{ $replicas }}
  # A rollout ends only after kube-proxy has learnt of the Pods, so that the webhook answers then.
  minReadySeconds: 2
  {{- if not (kindIs "invalid" .revisionHistoryLimit) }}
  revisionHistoryLimit: {{ int .revisionHistoryLimit }}
  {{- end }}
  strategy:
    {{- toYaml $strategy | nindent 4 }}
    {{- if and $noSurge (eq (toString $strategy.type) "RollingUpdate") (not $strategy.rollingUpdate) }}
    # An old Pod goes before a new one comes: the new one then finds a node without a controller, and room on a full one.
    rollingUpdate: { maxSurge: 0, maxUnavailable: 1 }
    {{- end }}
  selector:
    matchLabels: {{- include "metallb.component.selector" $me | nindent 6 }}
  template:
    metadata: {{- include "metallb.pod.metadata" $me | trim | nindent 6 }}
    spec:
      {{- include "metallb.pod.spec" $me | nindent 6 }}
      {{- include "metallb.priority.class" $me | nindent 6 }}
      {{- with .tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- if .affinity }}
      affinity: {{- toYaml .affinity | nindent 8 }}
      {{- else if gt (int $replicas) 1 }}
      # Preferred, not required: on a cluster of one node all run there.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {{- include "metallb.component.selector" $me | nindent 20 }}
      {{- end }}
      containers:
        - name: controller
          {{- include "metallb.program" $me | nindent 10 }}
            {{- if and $.Values.highAvailability (not (hasKey (.flags | default dict) "no-fail-back")) }}
            - --no-fail-back=true
            {{- end }}
            {{- if ne $webhookMode "enabled" }}
            - --webhook-mode={{ $webhookMode }}
            {{- end }}
            {{- if include "metallb.protection" (list $ "fastEndpointRemoval.enabled") }}
            - --fast-endpoint-removal=true
            {{- if include "metallb.protection" (list $ "fastEndpointRemoval.backends") }}
            - --remove-backend-endpoints=true
            {{- end }}
            {{- end }}
            {{- if and (include "metallb.highAvailability" $) (not (hasKey (.flags | default dict) "endpoint-removal-delay")) }}
            - --endpoint-removal-delay=4s
            {{- end }}
          env:
            - { name: METALLB_POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            {{- if and $.Values.speaker.enabled $.Values.speaker.memberlist.enabled }}
            - { name: METALLB_ML_SECRET_NAME, value: {{ include "metallb.memberlist" $ }} }
            {{- end }}
            - { name: METALLB_DEPLOYMENT, value: {{ include "metallb.component.fullname" $me }} }
            {{- with include "metallb.bgpType" $ }}
            - { name: METALLB_BGP_TYPE, value: {{ . }} }
            {{- end }}
          ports:
            - { name: metricshttps, containerPort: {{ $.Values.prometheus.metricsPort }} }
            {{- if ne $webhookMode "disabled" }}
            - { name: webhook-server, containerPort: 9443 }
            {{- end }}
          {{- include "metallb.probes" $me | trim | nindent 10 }}
          resources: {{ include "metallb.priority.resources" (append $me .resources) }}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            readOnlyRootFilesystem: true
          volumeMounts:
            - { name: cert, mountPath: /tmp/k8s-webhook-server/serving-certs, readOnly: true }
            {{- if include "metallb.metricsSecret" $me }}
            - { name: metrics-certs, mountPath: /etc/metrics, readOnly: true }
            {{- end }}
        {{- with .extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
        - { name: cert, secret: { secretName: metallb-webhook-cert, defaultMode: 420 } }
        {{- with include "metallb.metricsSecret" $me }}
        - { name: metrics-certs, secret: { secretName: {{ . }} } }
        {{- end }}
{{- end }}
{{- end }}
