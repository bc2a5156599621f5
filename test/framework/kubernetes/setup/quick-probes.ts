/**
 * An admission policy that makes the kubelet probe every Pod each second, from its start. With the shipped probes, a
 * Pod is ready after 5 to 20 s, which is most of the time of a scenario that installs often. The policy changes Pods
 * and no templates, so Helm, the installer and the operator see no edit.
 */

/** The API server needs these flags, because the kind is still in beta. */
export const MUTATING_POLICY_FLAGS = {
  'feature-gates': 'MutatingAdmissionPolicy=true',
  'runtime-config': 'admissionregistration.k8s.io/v1beta1=true',
}

/** The threshold grows as the period shrinks, so a probe may fail for as long as before. */
function quicken(probe: string): object {
  const expression = `Object{ spec: Object.spec{
    containers: object.spec.containers.filter(one, has(one.${probe})).map(one, Object.spec.containers{
      name: one.name,
      ${probe}: Object.spec.containers.${probe}{
        initialDelaySeconds: 0,
        periodSeconds: 1,
        failureThreshold: one.${probe}.failureThreshold * one.${probe}.periodSeconds
      }
    })
  } }`
  return { patchType: 'ApplyConfiguration', applyConfiguration: { expression } }
}

const COMMON = { apiVersion: 'admissionregistration.k8s.io/v1beta1', metadata: { name: 'quick-probes' } }
const NEW_PODS = { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }
const POLICY = {
  matchConstraints: { resourceRules: [NEW_PODS] },
  reinvocationPolicy: 'Never',
  mutations: ['startupProbe', 'readinessProbe'].map(quicken),
}

export const QUICK_PROBES: string = JSON.stringify({
  apiVersion: 'v1',
  kind: 'List',
  items: [
    { ...COMMON, kind: 'MutatingAdmissionPolicy', spec: POLICY },
    { ...COMMON, kind: 'MutatingAdmissionPolicyBinding', spec: { policyName: COMMON.metadata.name } },
  ],
})
