/** Asks the API server what a Pod may do. It decides, because other authorizers than RBAC may allow a request. */
import type { PodResource } from '../../api/index.ts'
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'
import type { KubeApi } from '../../ports/index.ts'
import { tried } from './fact.ts'

interface Review extends KubeObject {
  readonly spec: object
  readonly status?: { readonly allowed?: boolean }
}

/** Creating one stores nothing. */
const REVIEWS: ResourceType<Review> = {
  group: 'authorization.k8s.io',
  version: 'v1',
  kind: 'SubjectAccessReview',
  plural: 'subjectaccessreviews',
  namespaced: false,
}

type ResourceAttributes = Partial<Record<'verb' | 'group' | 'resource' | 'subresource' | 'namespace' | 'name', string>>

export function accountOf({ spec }: PodResource): string {
  return spec?.serviceAccountName ?? 'default'
}

/** Undefined if the user may not ask. */
export async function isPodAllowed(
  { kube, namespace }: { readonly kube: Pick<KubeApi, 'create'>; readonly namespace: string },
  pod: PodResource,
  resourceAttributes: ResourceAttributes,
): Promise<boolean | undefined> {
  const user = `system:serviceaccount:${namespace}:${accountOf(pod)}`
  const groups = ['system:authenticated', 'system:serviceaccounts', `system:serviceaccounts:${namespace}`]
  const review = { metadata: { name: '' }, spec: { user, groups, resourceAttributes } }
  return (await tried(kube.create(REVIEWS, review)))?.status?.allowed
}
