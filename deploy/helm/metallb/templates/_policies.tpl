{{/*
RBAC cannot limit a patch to some fields, so a ValidatingAdmissionPolicy does: (list . $policy)
The policy has a `name`, the `resources` that it guards by their API group, the `purpose` of the writes, and `rules`. Those are expressions
of CEL, which compare `variables.new` with `variables.old`.
*/}}
{{- define "metallb.patchPolicy" -}}
{{- $root := first . }}
{{- $policy := last . }}
{{- $name := include "metallb.patchPolicy.name" (list $root $policy.name) }}
{{- /* Kubernetes has this kind since 1.30. `helm template` knows no kinds, unless a tool such as Argo CD lists them. */}}
{{- $served := $root.Capabilities.APIVersions }}
{{- if or ($served.Has "admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy") (not ($served.Has "v1/Service")) }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  labels: {{- include "metallb.labels" $root | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      {{- range $group, $resource := $policy.resources }}
      - apiGroups: [{{ quote $group }}]
        apiVersions: ['*']
        resources: [{{ $resource }}]
        operations: [UPDATE]
        scope: '*' # This is the default. Without it, each kubectl apply would patch the policy again.
      {{- end }}
  # The policy limits the accounts whose role names it, so it follows the binding into any namespace. Accounts that may
  # use all policies have a wildcard, and are not meant. The API server evaluates nothing else for other accounts, so a
  # rule that fails cannot block them.
  {{- $policies := "authorizer.group('admissionregistration.k8s.io').resource('validatingadmissionpolicies')" }}
  matchConditions:
    - name: controller
      expression: >-
        request.userInfo.?username.orValue('').startsWith('system:serviceaccount:') &&
        {{ $policies }}.name('{{ $name }}').check('use').allowed() &&
        !{{ $policies }}.check('use').allowed()
  # Without their types, objects are maps. So the rules also cover fields that Kubernetes adds later.
  variables:
    - { name: new, expression: dyn(object) }
    - { name: old, expression: dyn(oldObject) }
  validations:
    {{- range $policy.rules }}
    - expression: {{ quote . }}
      message: MetalLB's controller may only {{ $policy.purpose }}
    {{- end }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  labels: {{- include "metallb.labels" $root | nindent 4 }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
{{- end }}
{{- end }}

{{/* (list . "fast-endpoint-removal") */}}
{{- define "metallb.patchPolicy.name" -}}
{{ (first .).Release.Namespace }}-{{ include "metallb.fullname" (first .) }}-{{ last . }}
{{- end }}

{{/* The rule of a ClusterRole that puts its accounts under the policy of this name: (list . "fast-endpoint-removal") */}}
{{- define "metallb.patchPolicy.roleRule" -}}
# This allows nothing. It tells the policy which accounts to limit.
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingadmissionpolicies]
  resourceNames: [{{ include "metallb.patchPolicy.name" . }}]
  verbs: [use]
{{- end }}

{{/* The rule that nothing but these fields is added, changed or removed below a path: (list ".status" "'conditions'") */}}
{{- define "metallb.sameExcept" -}}
{{- $new := print "variables.new" (first .) }}
{{- $old := print "variables.old" (first .) -}}
[{{ $new }}, {{ $old }}].all(fields, fields.all(name, name in [{{ last . }}] || {{ $new }}[?name] == {{ $old }}[?name]))
{{- end }}
