import type { KubeObject, ResourceType } from '../core/kubernetes/object.ts'
import type { Clock } from './clock.ts'
import { type KubeApi, KubeError } from './kube.ts'

/** The access that is needed: verbs on a kind or on one object. */
export interface Permission {
  readonly type: ResourceType
  readonly verbs: readonly string[]
  readonly namespace?: string
  readonly name?: string
  readonly subresource?: string
}

interface SelfSubjectAccessReview extends KubeObject {
  readonly spec: { readonly resourceAttributes: Readonly<Record<string, string | undefined>> }
  readonly status?: { readonly allowed?: boolean }
}

const selfSubjectAccessReviews: ResourceType<SelfSubjectAccessReview> = {
  group: 'authorization.k8s.io',
  version: 'v1',
  kind: 'SelfSubjectAccessReview',
  plural: 'selfsubjectaccessreviews',
  namespaced: false,
}

/** An API server reads the roles within seconds after its start. */
const MIN_DENIED_MS = 5_000

/**
 * Distinguishes a missing permission from a temporary 403. A starting API server refuses everything until it has read
 * all roles and bindings, and its access reviews are wrong during this time too. So a permission counts as missing only
 * after access reviews have denied it for five seconds.
 */
export class MissingPermission {
  readonly #kube: KubeApi
  readonly #clock: Clock
  readonly #permission: Permission
  #deniedSince: number | undefined

  constructor(kube: KubeApi, clock: Clock, permission: Permission) {
    this.#kube = kube
    this.#clock = clock
    this.#permission = permission
  }

  /** To be called after each failure. Other errors than 403 say nothing about permissions. Never rejects. */
  async explains(error: unknown): Promise<boolean> {
    if (!(error instanceof KubeError && error.code === 'FORBIDDEN') || !(await this.#isDenied())) {
      this.#deniedSince = undefined
      return false
    }
    this.#deniedSince ??= this.#clock.monotonic()
    return this.#clock.monotonic() - this.#deniedSince >= MIN_DENIED_MS
  }

  /** To be called after a successful request. */
  granted(): void {
    this.#deniedSince = undefined
  }

  /** Whether one of the verbs is denied. False if the review itself fails. */
  async #isDenied(): Promise<boolean> {
    try {
      for (const verb of this.#permission.verbs)
        if ((await isAllowed(this.#kube, this.#permission, verb)) === false) return true
      return false
    } catch {
      return false
    }
  }
}

/** Asks the API server whether the caller may use the verb. @throws KubeError */
export async function isAllowed(
  kube: Pick<KubeApi, 'create'>,
  { type, namespace, name, subresource }: Omit<Permission, 'verbs'>,
  verb: string,
): Promise<boolean | undefined> {
  const { group, version, plural } = type
  const named = verb === 'create' ? undefined : name // requests to create are authorised without a name
  const resourceAttributes = { group, version, resource: plural, subresource, verb, namespace, name: named }
  const review = await kube.create(selfSubjectAccessReviews, { metadata: { name: '' }, spec: { resourceAttributes } })
  return review.status?.allowed
}
