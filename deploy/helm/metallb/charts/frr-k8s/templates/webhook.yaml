# Validates FRRConfigurations, and deletes the FRRNodeStates of nodes that are gone.
{{- with .Values.frrk8s }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "frrk8s.fullname" $ }}-statuscleaner
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "frrk8s.labels" $ | nindent 4 }}
    app.kubernetes.io/component: statuscleaner
    {{- with .labels }}
    {{- include "frrk8s.texts" . | nindent 4 }}
    {{- end }}
spec:
  # The old Pod goes first, because its port is that of the node. With `Recreate`, an upgrade from upstream would be refused.
  strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }
  selector: { matchLabels: { app.kubernetes.io/component: statuscleaner } }
  template:
    metadata:
      annotations: { kubectl.kubernetes.io/default-container: frr-k8s-statuscleaner }
      labels: { app.kubernetes.io/component: statuscleaner }
    spec:
      {{- include "frrk8s.pod" $ | nindent 6 }}
      {{- with $.Values.frrk8s.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      terminationGracePeriodSeconds: 10
      containers:
        - name: frr-k8s-statuscleaner
          {{- include "frrk8s.image" (list $ .image) | nindent 10 }}
          command: [/statuscleaner]
          args:
            - --webhook-port={{ .webhookPort }}
            - --log-level={{ .logLevel | default "info" }}
            - --namespace=$(NAMESPACE)
            {{- if .disableCertRotation }}
            - --disable-cert-rotation=true
            {{- end }}
            {{- if .restartOnRotatorSecretRefresh }}
            - --restart-on-rotator-secret-refresh=true
            {{- end }}
            {{- with include "frrk8s.tls" $ }}
            {{- . | nindent 12 }}
            {{- end }}
          env:
            - { name: NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
          ports:
            - { name: webhook, containerPort: {{ .webhookPort }} }
          {{- range $name := list "livenessProbe" "readinessProbe" }}
          {{- with get $.Values.frrk8s $name }}
          {{- if .enabled }}
          {{ $name }}:
            httpGet: { path: /healthz, port: webhook, scheme: HTTPS }
            {{- toYaml (pick . "initialDelaySeconds" "periodSeconds" "failureThreshold") | nindent 12 }}
          {{- end }}
          {{- end }}
          {{- end }}
          resources: {{ toJson .resources }}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            readOnlyRootFilesystem: true
          volumeMounts:
            - { name: cert, mountPath: /tmp/k8s-webhook-server/serving-certs, readOnly: true }
      volumes:
        - { name: cert, secret: { secretName: frr-k8s-webhook-server-cert, defaultMode: 420 } }
{{- end }}
---
apiVersion: v1
kind: Secret
metadata:
  name: frr-k8s-webhook-server-cert
  namespace: {{ .Release.Namespace }}
  labels: {{- include "frrk8s.labels" . | nindent 4 }}
---
apiVersion: v1
kind: Service
metadata:
  name: frr-k8s-webhook-service
  namespace: {{ .Release.Namespace }}
  labels: {{- include "frrk8s.labels" . | nindent 4 }}
spec:
  selector: { app.kubernetes.io/component: statuscleaner }
  ports: [{ port: 443, targetPort: webhook }]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: frr-k8s-validating-webhook-configuration
  labels: {{- include "frrk8s.labels" . | nindent 4 }}
webhooks:
  - name: frrconfigurationsvalidationwebhook.metallb.io
    admissionReviewVersions: [v1]
    clientConfig:
      service:
        name: frr-k8s-webhook-service
        namespace: {{ .Release.Namespace }}
        path: /validate-frrk8s-metallb-io-v1beta1-frrconfiguration
    failurePolicy: {{ .Values.crds.validationFailurePolicy }}
    rules:
      - apiGroups: [frrk8s.metallb.io]
        apiVersions: [v1beta1]
        operations: [CREATE, UPDATE]
        resources: [frrconfigurations]
    sideEffects: None
