# The controller fills the Secret with its certificate, and puts the authority of that into every caBundle.
apiVersion: v1
kind: Secret
metadata:
  name: metallb-webhook-cert
  namespace: {{ .Release.Namespace }}
  labels: {{- include "metallb.labels" . | nindent 4 }}
---
apiVersion: v1
kind: Service
metadata:
  name: metallb-webhook-service
  namespace: {{ .Release.Namespace }}
  labels: {{- include "metallb.labels" . | nindent 4 }}
spec:
  selector: {{- include "metallb.component.selector" (list . "controller") | nindent 4 }}
  ports: [{ port: 443, targetPort: 9443 }]
{{- if ne (toString .Values.controller.webhookMode) "disabled" }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: metallb-webhook-configuration
  labels: {{- include "metallb.labels" . | nindent 4 }}
webhooks:
  {{- $policy := .Values.crds.validationFailurePolicy }}
  {{- $write := list "CREATE" "UPDATE" }}
  {{- /* A profile that a BGPPeer names is kept. Without a controller it can go: who deletes the namespace deletes both. */}}
  {{- /* An update of a profile can only get a warning, so it needs no controller either. */}}
  {{- /* For the same reason, a protected pool can be deleted while no controller answers. */}}
  {{- range $webhook := list
    (dict "name" "bgppeervalidationwebhook" "kind" "bgppeer" "resource" "bgppeers" "version" "v1beta2" "operations" $write)
    (dict "name" "bfdprofilevalidationwebhook" "kind" "bfdprofile" "resource" "bfdprofiles" "operations" (list "CREATE"))
    (dict "name" "bfdprofiledeletionwebhook" "kind" "bfdprofile" "resource" "bfdprofiles" "operations" (list "UPDATE" "DELETE") "policy" "Ignore")
    (dict "name" "bgpadvertisementvalidationwebhook" "kind" "bgpadvertisement" "resource" "bgpadvertisements" "operations" $write)
    (dict "name" "communityvalidationwebhook" "kind" "community" "resource" "communities" "operations" $write)
    (dict "name" "ipaddresspoolvalidationwebhook" "kind" "ipaddresspool" "resource" "ipaddresspools" "operations" $write)
    (dict "name" "ipaddresspooldeletionwebhook" "kind" "ipaddresspool" "resource" "ipaddresspools" "operations" (list "DELETE") "policy" "Ignore" "timeout" 2)
    (dict "name" "l2advertisementvalidationwebhook" "kind" "l2advertisement" "resource" "l2advertisements" "operations" $write)
  }}
  {{- $version := $webhook.version | default "v1beta1" }}
  - name: {{ $webhook.name }}.metallb.io
    admissionReviewVersions: [v1]
    clientConfig:
      service:
        name: metallb-webhook-service
        namespace: {{ $.Release.Namespace }}
        path: /validate-metallb-io-{{ $version }}-{{ $webhook.kind }}
    failurePolicy: {{ $webhook.policy | default $policy }}
    rules:
      - apiGroups: [metallb.io]
        apiVersions: [{{ $version }}]
        operations: {{ toJson $webhook.operations }}
        resources: [{{ $webhook.resource }}]
    sideEffects: None
    {{- with $webhook.timeout }}
    timeoutSeconds: {{ . }}
    {{- end }}
  {{- end }}
{{- end }}
