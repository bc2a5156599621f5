# Written by tools/generate/manifests.ts from deploy/helm/metallb; change it there.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: metallb-system-remove-backend-endpoints
  labels:
    app: metallb
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups:
          - discovery.k8s.io
        apiVersions:
          - '*'
        resources:
          - endpointslices
        operations:
          - UPDATE
        scope: '*'
  matchConditions:
    - name: controller
      expression: request.userInfo.?username.orValue('').startsWith('system:serviceaccount:') && authorizer.group('admissionregistration.k8s.io').resource('validatingadmissionpolicies').name('metallb-system-remove-backend-endpoints').check('use').allowed() && !authorizer.group('admissionregistration.k8s.io').resource('validatingadmissionpolicies').check('use').allowed()
  variables:
    - name: new
      expression: dyn(object)
    - name: old
      expression: dyn(oldObject)
  validations:
    - expression: "[variables.new.metadata, variables.old.metadata].all(fields, fields.all(name, name in ['generation', 'managedFields'] || variables.new.metadata[?name] == variables.old.metadata[?name]))"
      message: MetalLB's controller may only change the conditions of endpoints
    - expression: "[variables.new, variables.old].all(fields, fields.all(name, name in ['metadata', 'endpoints'] || variables.new[?name] == variables.old[?name]))"
      message: MetalLB's controller may only change the conditions of endpoints
    - expression: variables.new.endpoints.map(e, [e.?addresses, e.?hostname, e.?nodeName, e.?zone, e.?targetRef, e.?hints]) == variables.old.endpoints.map(e, [e.?addresses, e.?hostname, e.?nodeName, e.?zone, e.?targetRef, e.?hints])
      message: MetalLB's controller may only change the conditions of endpoints
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: metallb-system-remove-backend-endpoints
  labels:
    app: metallb
spec:
  policyName: metallb-system-remove-backend-endpoints
  validationActions:
    - Deny
