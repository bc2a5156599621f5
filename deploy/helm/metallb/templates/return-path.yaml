{{- if include "metallb.hasNodeAgent" . }}
{{- $me := list . "return-path" }}
{{- $name := include "metallb.component.fullname" $me }}
{{- $labels := include "metallb.component.labels" $me }}
{{- $speaker := .Values.speaker }}
{{- with .Values.returnPath }}
# Not a container of the speaker's pod, so that the rules stay while a speaker is replaced.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "metallb.component.selector" $me | nindent 6 }}
  template:
    metadata:
      {{- if $.Values.prometheus.scrapeAnnotations }}
      annotations: { prometheus.io/port: {{ .metricsPort | quote }}, prometheus.io/scheme: https, prometheus.io/scrape: 'true' }
      {{- end }}
      labels: {{- include "metallb.component.selector" $me | nindent 8 }}
    spec:
      {{- $pod := include "metallb.pod.spec" (list $ "speaker") | fromYaml }}
      {{- toYaml (omit $pod "serviceAccountName" "terminationGracePeriodSeconds") | nindent 6 }}
      {{- include "metallb.priority.class" $me | nindent 6 }}
      {{- include "metallb.speaker.placement" $speaker | nindent 6 }}
      serviceAccountName: {{ $name }}
      terminationGracePeriodSeconds: 30
      containers:
        - name: return-path
          {{- include "metallb.image" (list $ $speaker.image) | nindent 10 }}
          command: [/return-path]
          args:
            - --port={{ .metricsPort }}
            - --log-level={{ $speaker.logLevel | default "info" }}
            - --health-probe-port={{ .probePort }}
            - --mark-mask={{ .markMask }}
            - --first-table={{ int64 .firstTable }}
            - --rule-priority={{ .rulePriority }}
            {{- if not .enabled }}
            - --return-path=false
            {{- end }}
            {{- if include "metallb.protection" (list $ "keepConnections.enabled") }}
            - {{ include "metallb.keepConnections.flag" $ }}
            {{- end }}
            {{- if include "metallb.protection" (list $ "avoidDeadNodes.enabled") }}
            - {{ include "metallb.avoidDeadNodes.flag" $ }}
            {{- end }}
            {{- if ($.Values.ping).enabled }}
            - --ping=true
            {{- end }}
            {{- include "metallb.sharedFlags" $ | trim | nindent 12 }}
          env:
            - { name: METALLB_NODE_NAME, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
            - { name: METALLB_POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
          ports:
            - { name: metricshttps, containerPort: {{ .metricsPort }} }
          livenessProbe:
            httpGet: { path: /healthz, port: {{ .probePort }}, host: 127.0.0.1 }
            initialDelaySeconds: 10
            timeoutSeconds: 10
            # An agent that hangs is replaced before the lease of its rules ends, which takes at least 60 s.
            periodSeconds: 20
            failureThreshold: 2
          readinessProbe:
            httpGet: { path: /readyz, port: {{ .probePort }}, host: 127.0.0.1 }
          resources: {{ include "metallb.priority.resources" (append $me .resources) }}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL], add: [NET_ADMIN] }
            readOnlyRootFilesystem: true
{{- end }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
{{- if .Values.rbac.create }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
rules:
  - { apiGroups: [''], resources: [services, nodes], verbs: [list, watch] }
  - { apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch] }
  - { apiGroups: [''], resources: [events], verbs: [create, patch] }
  - { apiGroups: [authentication.k8s.io], resources: [tokenreviews], verbs: [create] }
  - { apiGroups: [authorization.k8s.io], resources: [subjectaccessreviews], verbs: [create] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
rules:
  - { apiGroups: [''], resources: [pods], verbs: [get] }
  # A Pod that stops checks whether it will be replaced.
  - { apiGroups: [apps], resources: [daemonsets], resourceNames: [{{ $name }}], verbs: [get] }
  - { apiGroups: [''], resources: [namespaces], verbs: [get] }
  - { apiGroups: [metallb.io], resources: [bgppeers, bgpadvertisements, ipaddresspools], verbs: [list, watch] }
{{- include "metallb.component.bindings" $me }}
{{- end }}
{{- end }}
