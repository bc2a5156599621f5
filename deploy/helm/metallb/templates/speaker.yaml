{{- if .Values.speaker.enabled }}
{{- $me := list . "speaker" }}
{{- $memberlist := .Values.speaker.memberlist }}
{{- if and .Values.speaker.nodeSelector (not $memberlist.enabled) }}
{{- fail "nodeSelector must be empty when memberlist is disabled" }}
{{- end }}
{{- with .Values.speaker }}
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ include "metallb.component.fullname" $me }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "metallb.component.labels" $me | nindent 4 }}
    {{- with .labels }}
    {{- include "metallb.texts" . | nindent 4 }}
    {{- end }}
spec:
  {{- if not (kindIs "invalid" .revisionHistoryLimit) }}
  revisionHistoryLimit: {{ int .revisionHistoryLimit }}
  {{- end }}
  updateStrategy: {{- toYaml .updateStrategy | nindent 4 }}
  selector:
    matchLabels: {{- include "metallb.component.selector" $me | nindent 6 }}
  template:
    metadata: {{- include "metallb.pod.metadata" $me | trim | nindent 6 }}
    spec:
      {{- include "metallb.pod.spec" $me | nindent 6 }}
      {{- include "metallb.priority.class" $me | nindent 6 }}
      {{- include "metallb.speaker.placement" . | nindent 6 }}
      {{- if .frr.enabled }}
      {{- include "metallb.frr.pod" $ | nindent 6 }}
      {{- end }}
      containers:
        - name: speaker
          {{- include "metallb.program" $me | nindent 10 }}
            {{- if .ignoreExcludeLB }}
            - --ignore-exclude-lb
            {{- end }}
            {{- with .gratuitousARPInterval }}
            - --gratuitous-arp-interval={{ include "metallb.text" . }}
            {{- end }}
            {{- if include "metallb.protection" (list $ "keepConnections.enabled") }}
            - {{ include "metallb.keepConnections.flag" $ }}
            {{- end }}
            {{- if include "metallb.protection" (list $ "avoidDeadNodes.enabled") }}
            - {{ include "metallb.avoidDeadNodes.flag" $ }}
            {{- end }}
            {{- if ne (toString (($.Values.returnPath).probePort | default 17474)) "17474" }}
            - --node-agent-port={{ $.Values.returnPath.probePort }}
            {{- end }}
            {{- if .wanConfig }}
            - --ml-wan-config
            {{- end }}
            {{- if not (kindIs "invalid" .bgpDebounceTimeout) }}
            - --bgp-debounce-timeout={{ int64 .bgpDebounceTimeout }}
            {{- end }}
            {{- if and $.Values.frrk8s.external $.Values.frrk8s.secretPassthrough }}
            - --frrk8s-secret-passthrough
            {{- end }}
          env:
            - { name: METALLB_NODE_NAME, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
            - { name: METALLB_POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: METALLB_HOST, valueFrom: { fieldRef: { fieldPath: status.hostIP } } }
            {{- if $memberlist.enabled }}
            {{- with $memberlist.mlBindAddrOverride }}
            - { name: METALLB_ML_BIND_ADDR, value: {{ . | quote }} }
            {{- else }}
            - { name: METALLB_ML_BIND_ADDR, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
            {{- end }}
            - { name: METALLB_ML_BIND_PORT, value: {{ $memberlist.mlBindPort | quote }} }
            # Those of upstream's chart: while one replaces the other, all speakers find each other.
            - name: METALLB_ML_LABELS
              value: app.kubernetes.io/name={{ include "metallb.name" $ }},app.kubernetes.io/component=speaker
            - { name: METALLB_ML_SECRET_KEY_PATH, value: {{ $memberlist.mlSecretKeyPath }} }
            {{- end }}
            {{- with include "metallb.bgpType" $ }}
            - { name: METALLB_BGP_TYPE, value: {{ . }} }
            {{- end }}
            {{- if $.Values.frrk8s.external }}
            - { name: FRRK8S_NAMESPACE, value: {{ $.Values.frrk8s.namespace | quote }} }
            {{- end }}
            {{- if .frr.enabled }}
            - { name: FRR_CONFIG_FILE, value: /etc/frr_reloader/frr.conf }
            - { name: FRR_RELOADER_PID_FILE, value: /etc/frr_reloader/reloader.pid }
            {{- end }}
          ports:
            - { name: metricshttps, containerPort: {{ $.Values.prometheus.metricsPort }} }
            {{- if $memberlist.enabled }}
            - { name: memberlist-tcp, containerPort: {{ $memberlist.mlBindPort }} }
            - { name: memberlist-udp, containerPort: {{ $memberlist.mlBindPort }}, protocol: UDP }
            {{- with get (.flags | default dict) "heartbeat-port" | default (add1 $memberlist.mlBindPort) | int }}
            - { name: heartbeat, containerPort: {{ . }}, protocol: UDP }
            {{- end }}
            {{- end }}
          {{- include "metallb.probes" $me | trim | nindent 10 }}
          resources: {{ include "metallb.priority.resources" (append $me .resources) }}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL], add: {{ .capabilities | default (list "NET_RAW") | toJson }} }
            readOnlyRootFilesystem: true
          volumeMounts:
            {{- if $memberlist.enabled }}
            - { name: memberlist, mountPath: {{ $memberlist.mlSecretKeyPath }} }
            {{- end }}
            {{- if .excludeInterfaces.enabled }}
            - { name: metallb-excludel2, mountPath: /etc/metallb, readOnly: true }
            {{- end }}
            - { name: memberlist-config, mountPath: /etc/metallb/memberlist, readOnly: true }
            {{- if include "metallb.metricsSecret" $me }}
            - { name: metrics-certs, mountPath: /etc/metrics, readOnly: true }
            {{- end }}
            {{- if .frr.enabled }}
            - { name: reloader, mountPath: /etc/frr_reloader }
            {{- end }}
        {{- if .frr.enabled }}
        {{- include "metallb.frr.containers" $ | nindent 8 }}
        {{- end }}
        {{- with .extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
        {{- if $memberlist.enabled }}
        - { name: memberlist, secret: { secretName: {{ include "metallb.memberlist" $ }}, defaultMode: 420 } }
        {{- end }}
        {{- if .excludeInterfaces.enabled }}
        - { name: metallb-excludel2, configMap: { name: metallb-excludel2, defaultMode: 292 } } # 0444: any user may read it
        {{- end }}
        - { name: memberlist-config, configMap: { name: metallb-memberlist-config, optional: true } }
        {{- with include "metallb.metricsSecret" $me }}
        - { name: metrics-certs, secret: { secretName: {{ . }} } }
        {{- end }}
        {{- if .frr.enabled }}
        {{- include "metallb.frr.volumes" $ | nindent 8 }}
        {{- end }}
{{- if .excludeInterfaces.enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: metallb-excludel2
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "metallb.labels" $ | nindent 4 }}
data:
  # Any YAML works. With JSON the speaker loads no YAML parser, which saves memory.
  excludel2.yaml: |
    {"announcedInterfacesToExclude": ["^docker.*", "^cbr.*", "^dummy.*", "^virbr.*", "^lxcbr.*", "^veth.*", "^lo$", "^cali.*", "^tunl.*", "^flannel.*", "^kube-ipvs.*", "^cni.*", "^nodelocaldns.*", "^lxc.*"]}
{{- end }}
{{- end }}
{{- end }}
