/** Objects of MetalLB in another namespace than its own, where controller and speakers do not look. */
import { ipAddressPools, isOurs, LISTS } from '../../api/index.ts'
import type { Problem } from '../../core/config/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { type Reason, worded } from '../../core/reasons/reason.ts'
import { counted, shortList } from '../../core/text/words.ts'
import type { KubeApi } from '../../ports/index.ts'
import { ifReadable } from './fact.ts'

export interface Misplaced {
  /** The namespace of MetalLB. */
  readonly namespace: string
  /** Never empty. */
  readonly objects: readonly KubeObject[]
}

/** Objects without a namespace belong to that of MetalLB. */
export function misplacedIn(all: readonly KubeObject[], namespace: string): { misplaced?: Misplaced } {
  const objects = all.filter(
    object =>
      (object.metadata.namespace ?? namespace) !== namespace && Object.hasOwn(LISTS, object.kind!) && isOurs(object),
  )
  return objects.length === 0 ? {} : { misplaced: { namespace, objects } }
}

/** Nothing if the user may not list pools in all namespaces. @throws KubeError */
export async function misplacedPools(kube: Pick<KubeApi, 'list'>, namespace: string) {
  return misplacedIn((await ifReadable(kube.list(ipAddressPools))) ?? [], namespace)
}

/** A reason for each other namespace. Its object is the first one there. */
export function misplacedReasons({ misplaced }: { readonly misplaced?: Misplaced }): Reason[] {
  if (misplaced === undefined) return []
  const namespaces = new Set(misplaced.objects.map(({ metadata }) => metadata.namespace!))
  return [...namespaces].map(namespace => {
    const objects = misplaced.objects.filter(({ metadata }) => metadata.namespace === namespace)
    const names = shortList(objects.map(({ kind, metadata }) => `${kind} ${metadata.name}`))
    const what = `${counted(objects.length, 'object')} of namespace ${namespace} (${names})`
    const fix =
      `create objects in ${misplaced.namespace}, ` +
      `or give --metallb-namespace ${namespace} if you mean a MetalLB that runs there`
    return {
      code: 'otherNamespace',
      ...worded({
        statement: `left out ${what}, because MetalLB reads only its own namespace ${misplaced.namespace}`,
        fix,
      }),
      object: { kind: objects[0]!.kind!, namespace, name: objects[0]!.metadata.name },
      field: 'metadata.namespace',
    }
  })
}

/** The same as warnings about the configuration. */
export function misplacedProblems(cluster: { readonly misplaced?: Misplaced }): Problem[] {
  return misplacedReasons(cluster).map(({ object, field, message }) => ({
    ...object!,
    path: field!,
    message,
    severity: 'warning',
  }))
}
