/**
 * The permissions for `spec.fastEndpointRemoval` and `spec.removeBackendEndpoints`. Their ClusterRoles are installed
 * with the operator, which may bind them. So are the admission policies that limit them, which it may not change.
 */
import type { MetalLBSpec } from '../../api/index.ts'
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'

const GROUP = 'rbac.authorization.k8s.io'
const REMOVAL = 'metallb-system:fast-endpoint-removal'
const BACKENDS = 'metallb-system:remove-backend-endpoints'

export const clusterRoleBindings: ResourceType = {
  group: GROUP,
  version: 'v1',
  kind: 'ClusterRoleBinding',
  plural: 'clusterrolebindings',
  namespaced: false,
}

/** The same as binding.yaml in deploy/fast-endpoint-removal and in deploy/remove-backend-endpoints. */
export function removalBindings(spec: MetalLBSpec, namespace: string): KubeObject[] {
  if (!spec.fastEndpointRemoval) return []
  const roles = spec.removeBackendEndpoints ? [REMOVAL, BACKENDS] : [REMOVAL]
  return roles.map(name => bindingOf(name, namespace))
}

function bindingOf(name: string, namespace: string): KubeObject {
  const binding = {
    apiVersion: `${GROUP}/v1`,
    kind: clusterRoleBindings.kind,
    metadata: { name, labels: { app: 'metallb' } },
    subjects: [{ kind: 'ServiceAccount', name: 'controller', namespace }],
    roleRef: { apiGroup: GROUP, kind: 'ClusterRole', name },
  }
  return binding
}

export function isRemovalBinding({ kind, metadata }: KubeObject): boolean {
  return kind === clusterRoleBindings.kind && [REMOVAL, BACKENDS].includes(metadata.name)
}
