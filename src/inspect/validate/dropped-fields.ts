/** Names what a switch to this release would drop: fields of a newer release, and the AddressPools of 0.13. */
import { addressPools, configurationKinds, droppedFields } from '../../api/index.ts'
import type { Problem } from '../../core/config/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import type { KubeApi } from '../../ports/index.ts'
import { factOf, tried } from '../source/index.ts'
import type { Verdict } from './check.ts'

/**
 * Reads all namespaces, because a CRD holds for all of them. The findings are warnings: a newer frr-k8s that was
 * installed separately keeps its own CRDs.
 */
export async function withDroppedFields(verdict: Verdict, kube: Pick<KubeApi, 'list'>): Promise<Verdict> {
  const lists = await Promise.all(
    configurationKinds().map(async ({ type }) => ({ kind: type.kind, ...(await factOf(kube.list(type, {}))) })),
  )
  const dropped = lists.flatMap(({ value = [] }) => value).flatMap(problemsOf)
  // The check of the schema takes the same fields for typing errors.
  const keys = new Set(dropped.map(keyOf))
  const others = verdict.problems.filter(problem => !keys.has(keyOf(problem)))
  const unread = lists.filter(({ state }) => state !== 'read' && state !== 'missing').map(({ kind }) => kind)
  const note = `${unread.join(', ')} could not be listed in all namespaces to look for fields of a newer release`
  const oldPools = (await tried(kube.list(addressPools, {}))) ?? []
  return {
    ...verdict,
    problems: [...others, ...dropped, ...oldPools.map(unreadPool)],
    notes: unread.length === 0 ? verdict.notes : [...verdict.notes, note],
  }
}

const keyOf = ({ kind, namespace, name, path }: Problem): string => `${kind} ${namespace}/${name} ${path}`

function problemsOf(object: KubeObject): Problem[] {
  return droppedFields(object).map(path => ({
    severity: 'warning',
    kind: object.kind ?? '',
    namespace: object.metadata.namespace,
    name: object.metadata.name,
    path,
    message: 'the CRDs of this release lack this field, and applying them drops it',
    hint: 'if you need it, switch to a release that has it',
  }))
}

/** Upstream's webhook refuses a pool that overlaps another. Without it, upstream keeps the last valid configuration. */
function unreadPool({ metadata: { namespace, name } }: KubeObject): Problem {
  return {
    severity: 'warning',
    kind: addressPools.kind,
    namespace,
    name,
    path: 'kind',
    message: 'this kind ended with MetalLB 0.13, so this release neither assigns nor announces its addresses',
    hint:
      "before the switch, delete upstream's ValidatingWebhookConfiguration, " +
      'create an IPAddressPool with the same addresses and an advertisement, and then delete the AddressPool',
  }
}
