/** The objects of a bug report, and how the cluster is rebuilt from them. */
import type { KubeObject } from '../../core/kubernetes/object.ts'
import type { KubeApi } from '../../ports/index.ts'
import type { Evidence, Probes } from '../diagnose/index.ts'
import {
  type Answers,
  type Cluster,
  clusterIn,
  type Health,
  kindsFor,
  listSnapshot,
  NOT_QUERIED,
  partlyReadText,
  type Reader,
  type Scope,
  savedCluster,
  snapshotOf,
} from '../source/index.ts'

/** The file with the facts that are not in any object. */
export const BUNDLE_FILE = 'bundle.json'

export interface BundleFacts extends Health, Pick<Cluster, 'missing' | 'backends'> {
  /** Of MetalLB. */
  readonly namespace: string
  /** As `unreadTexts` gives them. */
  readonly unread?: readonly string[]
  /** The Service that speakers were queried about. */
  readonly service?: string
  readonly answers?: Answers
  readonly probes?: Probes
  readonly clues?: Evidence
}

/** Returns the objects by their plural names, and what could not be read. @throws KubeError without a connection */
export async function gatherObjects(kube: Pick<KubeApi, 'list'>, scope: Scope) {
  const snapshot = await listSnapshot(kube, 'bundle', scope)
  const objects = new Map<string, KubeObject[]>()
  const unread: string[] = []
  for (const { type, namespace, state, value = [], error } of snapshot) {
    if (error?.code === 'NETWORK') throw error
    if (error && state !== 'missing') unread.push(namespace ? `${type.plural} in ${namespace}` : type.plural)
    if (value.length > 0) objects.set(type.plural, [...(objects.get(type.plural) ?? []), ...value])
  }
  const shown = kindsFor('status', scope).map(({ name }) => name)
  const cluster = clusterIn(snapshot.filter(({ name }) => shown.includes(name)))
  return { objects, unread: unread.sort(), cluster }
}

/**
 * What the commands would have read from the cluster. The speakers were queried about one Service: for others
 * the decisions are calculated.
 */
export function recordedIn(
  objects: readonly KubeObject[],
  facts: BundleFacts,
  key?: string,
  reader: Reader = 'explain',
): { cluster: Cluster; answers: Answers; probes?: Probes; clues?: Evidence; isBundle: true } {
  const { namespace, service, answers = NOT_QUERIED, probes, clues, backends, ...more } = facts
  const unknown = [...(facts.unread ?? []), ...(facts.missing ?? [])]
  const known = snapshotOf(objects, reader, namespace).filter(({ type }) => !unknown.includes(type.plural))
  const pluralsFor = (one: Reader) => kindsFor(one, { namespace }).map(({ type }) => type.plural)
  const matters = (kind: string) => pluralsFor(reader).includes(kind) || !pluralsFor('status').includes(kind)
  const partlyRead = [...new Set(pluralsFor('status'))].filter(kind => facts.unread?.includes(partlyReadText(kind)))
  const unread = facts.unread?.filter(text => !partlyRead.map(partlyReadText).includes(text))
  const lacking = { unread: unread?.filter(matters), partlyRead, missing: facts.missing?.filter(matters) }
  const cluster = { ...savedCluster(known), ...more, ...lacking }
  if (key === undefined || service !== key) return { cluster, answers: NOT_QUERIED, isBundle: true }
  return { cluster: { ...cluster, backends }, answers, probes, clues, isBundle: true }
}
