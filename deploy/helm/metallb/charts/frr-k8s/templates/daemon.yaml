{{- $frr := include "frrk8s.image" (list . .Values.frrk8s.frr.image) }}
{{- $frrK8s := include "frrk8s.image" (list . .Values.frrk8s.image) }}
{{- $certificate := .Values.tls.metricsTLSSecret }}
{{- with .Values.frrk8s }}
# The Pod template is that of frr-k8s' own chart, down to the order of lists. Any difference would replace the Pods at a switch from
# upstream, and so reset every BGP session.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ include "frrk8s.fullname" $ }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "frrk8s.labels" $ | nindent 4 }}
    app.kubernetes.io/component: frr-k8s
    {{- with .labels }}
    {{- include "frrk8s.texts" . | nindent 4 }}
    {{- end }}
spec:
  updateStrategy: {{- toYaml .updateStrategy | nindent 4 }}
  selector:
    matchLabels:
      {{- include "frrk8s.selector" $ | nindent 6 }}
      app.kubernetes.io/component: frr-k8s
  template:
    metadata:
      {{- if or $.Values.prometheus.scrapeAnnotations .podAnnotations }}
      annotations:
        {{- if $.Values.prometheus.scrapeAnnotations }}
        prometheus.io/scrape: 'true'
        prometheus.io/scheme: https
        prometheus.io/port: {{ $.Values.prometheus.secureMetricsPort | quote }}
        {{- end }}
        {{- with .podAnnotations }}
        {{- include "frrk8s.texts" . | nindent 8 }}
        {{- end }}
      {{- end }}
      labels:
        {{- include "frrk8s.selector" $ | nindent 8 }}
        app.kubernetes.io/component: frr-k8s
        {{- with .labels }}
        {{- include "frrk8s.texts" . | nindent 8 }}
        {{- end }}
    spec:
      {{- include "frrk8s.pod" $ | nindent 6 }}
      {{- with include "frrk8s.affinity" $ }}
      affinity: {{- . | nindent 8 }}
      {{- end }}
      terminationGracePeriodSeconds: 0
      shareProcessNamespace: true # frr-k8s signals the reloader
      nodeSelector:
        kubernetes.io/os: linux
        {{- with .nodeSelector }}
        {{- include "frrk8s.texts" . | nindent 8 }}
        {{- end }}
      initContainers:
        - name: cp-frr-files
          {{- $frr | nindent 10 }}
          command: [/bin/sh, -c, 'cp -rLf /tmp/frr/* /etc/frr/']
          securityContext: { runAsUser: 100, runAsGroup: 101 }
          resources: {{ toJson .initContainers.cpFrrFiles.resources }}
          volumeMounts:
            - { name: frr-startup, mountPath: /tmp/frr }
            - { name: frr-conf, mountPath: /etc/frr }
        - name: cp-reloader
          {{- $frrK8s | nindent 10 }}
          command: [/bin/sh, -c, cp -f /frr-reloader.sh /etc/frr_reloader/]
          resources: {{ toJson .initContainers.cpReloader.resources }}
          volumeMounts:
            - { name: reloader, mountPath: /etc/frr_reloader }
        - name: cp-metrics
          {{- $frrK8s | nindent 10 }}
          command: [/bin/sh, -c, cp -f /frr-metrics /etc/frr_metrics/]
          resources: {{ toJson .initContainers.cpMetrics.resources }}
          volumeMounts:
            - { name: metrics, mountPath: /etc/frr_metrics }
        - name: cp-frr-status
          {{- $frrK8s | nindent 10 }}
          command: [/bin/sh, -c, cp -f /frr-status /etc/frr_status/]
          resources: {{ toJson .initContainers.cpFrrStatus.resources }}
          volumeMounts:
            - { name: frr-status, mountPath: /etc/frr_status }
      containers:
        - name: controller
          {{- $frrK8s | nindent 10 }}
          command: [/frr-k8s]
          args:
            - --node-name=$(NODE_NAME)
            - --namespace=$(NAMESPACE)
            - --metrics-bind-address=0.0.0.0:{{ $.Values.prometheus.secureMetricsPort }}
            - --log-level={{ .logLevel | default "info" }}
            {{- with .alwaysBlock }}
            - --always-block={{ . }}
            {{- end }}
            {{- with .bgpDebounceTimeout }}
            - --bgp-debounce-timeout={{ int64 . }}
            {{- end }}
            {{- with include "frrk8s.tls" $ }}
            {{- . | nindent 12 }}
            {{- end }}
            {{- if $certificate }}
            - --metrics-cert-dir=/etc/metrics
            {{- end }}
          env:
            - { name: FRR_CONFIG_FILE, value: /etc/frr_reloader/frr.conf }
            - { name: FRR_RELOADER_PID_FILE, value: /etc/frr_reloader/reloader.pid }
            - { name: NODE_NAME, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
            - { name: NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
          ports:
            - { name: metricshttps, containerPort: {{ $.Values.prometheus.secureMetricsPort }} }
          {{- if .livenessProbe.enabled }}
          livenessProbe:
            httpGet: { host: 127.0.0.1, path: /healthz, port: 7572 }
            {{- toYaml (omit .livenessProbe "enabled") | nindent 12 }}
          {{- end }}
          {{- if .readinessProbe.enabled }}
          readinessProbe:
            httpGet: { host: 127.0.0.1, path: /readyz, port: 7572 }
            {{- toYaml (omit .readinessProbe "enabled") | nindent 12 }}
          {{- end }}
          resources: {{ toJson .resources }}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL], add: [NET_RAW] }
            readOnlyRootFilesystem: true
          volumeMounts:
            - { name: reloader, mountPath: /etc/frr_reloader }
            {{- if $certificate }}
            - { name: metrics-certs, mountPath: /etc/metrics, readOnly: true }
            {{- end }}
        - name: frr
          {{- $frr | nindent 10 }}
          command: [{{ quote .frr.tiniPath }}, --, {{ quote .frr.dockerStartPath }}]
          env:
            - { name: TINI_SUBREAPER, value: 'true' }
          {{- range $name := list "livenessProbe" "startupProbe" }}
          {{- with get $.Values.frrk8s $name }}
          {{- if .enabled }}
          {{ $name }}:
            httpGet: { path: /livez, port: {{ $.Values.frrk8s.frr.secureMetricsPort }}, scheme: HTTPS }
            {{- toYaml (pick . "periodSeconds" "failureThreshold") | nindent 12 }}
          {{- end }}
          {{- end }}
          {{- end }}
          resources: {{ toJson .frr.resources }}
          securityContext: {{ toJson .frr.securityContext }}
          volumeMounts:
            - { name: frr-sockets, mountPath: /var/run/frr }
            - { name: frr-conf, mountPath: /etc/frr }
            - { name: frr-lib, mountPath: /var/lib/frr }
            - { name: frr-tmp, mountPath: /var/tmp/frr }
        - name: reloader
          {{- $frr | nindent 10 }}
          command: [/etc/frr_reloader/frr-reloader.sh]
          resources: {{ toJson .reloader.resources }}
          volumeMounts:
            - { name: frr-sockets, mountPath: /var/run/frr }
            - { name: frr-conf, mountPath: /etc/frr }
            - { name: reloader, mountPath: /etc/frr_reloader }
        - name: frr-metrics
          {{- $frr | nindent 10 }}
          command: [/etc/frr_metrics/frr-metrics]
          args:
            - --metrics-port={{ .frr.secureMetricsPort }}
            - --metrics-bind-address=0.0.0.0
            {{- if $certificate }}
            - --tls-cert-file=/etc/metrics/tls.crt
            - --tls-private-key-file=/etc/metrics/tls.key
            {{- end }}
            {{- with include "frrk8s.tls" $ }}
            {{- . | nindent 12 }}
            {{- end }}
          ports:
            - { name: frrmetricshttps, containerPort: {{ .frr.secureMetricsPort }} }
          resources: {{ toJson .frrMetrics.resources }}
          volumeMounts:
            - { name: frr-sockets, mountPath: /var/run/frr }
            - { name: frr-conf, mountPath: /etc/frr }
            - { name: metrics, mountPath: /etc/frr_metrics }
            {{- if $certificate }}
            - { name: metrics-certs, mountPath: /etc/metrics, readOnly: true }
            {{- end }}
        - name: frr-status
          {{- $frr | nindent 10 }}
          command: [/etc/frr_status/frr-status]
          args:
            - --node-name=$(NODE_NAME)
            - --namespace=$(NAMESPACE)
            - --pod-name=$(POD_NAME)
            - --log-level={{ .logLevel | default "info" }}
            - --poll-interval={{ .frrStatus.pollInterval }}
          env:
            - { name: NODE_NAME, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
            - { name: NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
            - { name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
          resources: {{ toJson .frrStatus.resources }}
          volumeMounts:
            - { name: frr-sockets, mountPath: /var/run/frr }
            - { name: frr-conf, mountPath: /etc/frr }
            - { name: frr-status, mountPath: /etc/frr_status }
      volumes:
        - { name: frr-sockets, emptyDir: {} }
        - { name: frr-startup, configMap: { name: {{ include "frrk8s.fullname" $ }}-frr-startup } }
        - { name: frr-conf, emptyDir: {} }
        - { name: reloader, emptyDir: {} }
        - { name: metrics, emptyDir: {} }
        - { name: frr-status, emptyDir: {} }
        - { name: frr-lib, emptyDir: {} }
        - { name: frr-tmp, emptyDir: {} }
        {{- with $certificate }}
        - { name: metrics-certs, secret: { secretName: {{ . }} } }
        {{- end }}
{{- end }}
