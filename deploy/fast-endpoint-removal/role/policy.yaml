# Written by tools/generate/manifests.ts from deploy/helm/metallb; change it there.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: metallb-system-fast-endpoint-removal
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
          - pods/status
        operations:
          - UPDATE
        scope: '*'
  matchConditions:
    - name: controller
      expression: request.userInfo.?username.orValue('').startsWith('system:serviceaccount:') && authorizer.group('admissionregistration.k8s.io').resource('validatingadmissionpolicies').name('metallb-system-fast-endpoint-removal').check('use').allowed() && !authorizer.group('admissionregistration.k8s.io').resource('validatingadmissionpolicies').check('use').allowed()
  variables:
    - name: new
      expression: dyn(object)
    - name: old
      expression: dyn(oldObject)
  validations:
    - expression: "[variables.new.metadata, variables.old.metadata].all(fields, fields.all(name, name in ['generation', 'managedFields'] || variables.new.metadata[?name] == variables.old.metadata[?name]))"
      message: MetalLB's controller may only mark a Pod as not ready
    - expression: "[variables.new.status, variables.old.status].all(fields, fields.all(name, name in ['conditions'] || variables.new.status[?name] == variables.old.status[?name]))"
      message: MetalLB's controller may only mark a Pod as not ready
    - expression: variables.new.status.conditions.filter(c, c.type != 'Ready') == variables.old.status.conditions.filter(c, c.type != 'Ready')
      message: MetalLB's controller may only mark a Pod as not ready
    - expression: variables.new.status.conditions.all(c, c.type != 'Ready' || c.status == 'False')
      message: MetalLB's controller may only mark a Pod as not ready
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: metallb-system-fast-endpoint-removal
  labels:
    app: metallb
spec:
  policyName: metallb-system-fast-endpoint-removal
  validationActions:
    - Deny
