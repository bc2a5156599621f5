# Written by tools/generate/manifests.ts from deploy/helm/metallb; change it there.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: metallb-system-controller
  labels:
    app: metallb
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups:
          - ''
        apiVersions:
          - '*'
        resources:
          - services/status
        operations:
          - UPDATE
        scope: '*'
      - apiGroups:
          - admissionregistration.k8s.io
        apiVersions:
          - '*'
        resources:
          - validatingwebhookconfigurations
        operations:
          - UPDATE
        scope: '*'
      - apiGroups:
          - apiextensions.k8s.io
        apiVersions:
          - '*'
        resources:
          - customresourcedefinitions
        operations:
          - UPDATE
        scope: '*'
  matchConditions:
    - name: controller
      expression: request.userInfo.?username.orValue('').startsWith('system:serviceaccount:') && authorizer.group('admissionregistration.k8s.io').resource('validatingadmissionpolicies').name('metallb-system-controller').check('use').allowed() && !authorizer.group('admissionregistration.k8s.io').resource('validatingadmissionpolicies').check('use').allowed()
  variables:
    - name: new
      expression: dyn(object)
    - name: old
      expression: dyn(oldObject)
  validations:
    - expression: "[variables.new.metadata, variables.old.metadata].all(fields, fields.all(name, name in ['annotations', 'generation', 'managedFields'] || variables.new.metadata[?name] == variables.old.metadata[?name]))"
      message: MetalLB's controller may only write the status of Services, annotations, and the caBundle of its webhooks
    - expression: request.resource.resource != 'validatingwebhookconfigurations' || size(variables.new.webhooks) == size(variables.old.webhooks) && variables.new.webhooks.all(a, variables.old.webhooks.exists(b, [a.clientConfig.?service, a.clientConfig.?url] == [b.clientConfig.?service, b.clientConfig.?url] && [a, b].all(fields, fields.all(name, name == 'clientConfig' || a[?name] == b[?name]))))
      message: MetalLB's controller may only write the status of Services, annotations, and the caBundle of its webhooks
    - expression: request.resource.resource != 'customresourcedefinitions' || [variables.new.spec, variables.old.spec].all(fields, fields.all(name, name in ['conversion'] || variables.new.spec[?name] == variables.old.spec[?name])) && [variables.new.spec.conversion, variables.old.spec.conversion].all(fields, fields.all(name, name in ['webhook'] || variables.new.spec.conversion[?name] == variables.old.spec.conversion[?name])) && [variables.new.spec.conversion.webhook, variables.old.spec.conversion.webhook].all(fields, fields.all(name, name in ['clientConfig'] || variables.new.spec.conversion.webhook[?name] == variables.old.spec.conversion.webhook[?name])) && [variables.new.spec.conversion.webhook.clientConfig, variables.old.spec.conversion.webhook.clientConfig].all(fields, fields.all(name, name in ['caBundle'] || variables.new.spec.conversion.webhook.clientConfig[?name] == variables.old.spec.conversion.webhook.clientConfig[?name]))
      message: MetalLB's controller may only write the status of Services, annotations, and the caBundle of its webhooks
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: metallb-system-controller
  labels:
    app: metallb
spec:
  policyName: metallb-system-controller
  validationActions:
    - Deny
