/** Lets the addresses that nodes keep with `--no-fail-back` return to the nodes that the election prefers. */
import { type ServiceResource, services } from '../../api/index.ts'
import { refOf } from '../../core/kubernetes/object.ts'
import { RECORDS } from '../../core/kubernetes/service-records.ts'
import { counted, shortList } from '../../core/text/words.ts'
import { type KubeApi, KubeError } from '../../ports/index.ts'
import type { ExplainOptions } from '../explain/index.ts'
import { type Change, situationOf } from './changes.ts'
import { addressesOf, movesOf, type Outcome, pendingMoves } from './progress.ts'
import type { Situation } from './situation.ts'

/** The controller and the Service's owner may write it between our read and our write. */
const MAX_ATTEMPTS = 5

export function spreadChange(options: ExplainOptions): Change {
  let keys: readonly string[] = []
  return {
    check(before) {
      keys = keptServices(before, options)
    },
    async apply(kube) {
      for (const key of keys) await removeOwner(key, kube)
      return `${counted(keys.length, 'Service')}: record of the layer 2 owner removed`
    },
    progress: (before, now) => ({
      moves: movesOf(keys, before, now),
      stays: [],
      routes: [],
      outcome: pendingMoves(keys, now) ?? outcomeOf(keptServices(now, options)),
    }),
  }
}

/**
 * The Services that would have another owner without the records. Those that share an address follow each other: it
 * moves only when none of them has a record, and the controller writes a new one after 2 s.
 */
function keptServices(now: Situation, options: ExplainOptions): string[] {
  const { facts } = now
  const cluster = { ...facts.cluster, services: facts.cluster.services.map(withoutOwner) }
  const spread = situationOf({ ...facts, cluster }, options)
  const addressOf = (key: string) => addressesOf(key, now).sort().join()
  return [...now.services.keys()]
    .filter(key => now.ownerOf(key) !== spread.ownerOf(key))
    .sort((a, b) => addressOf(a).localeCompare(addressOf(b)))
}

function outcomeOf(kept: readonly string[]): Outcome {
  if (kept.length === 0)
    return { kind: 'done', message: 'every layer 2 address is on the node that the election prefers' }
  return { kind: 'blocked', message: `another owner was recorded meanwhile for ${shortList(kept)}: repeat the command` }
}

/** One write to the status changes the condition and the annotation together. @throws KubeError */
export async function removeOwner(key: string, kube: Pick<KubeApi, 'get' | 'replace'>): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      await kube.replace(services, withoutOwner(await kube.get(services, refOf(key))), 'status')
      return
    } catch (error) {
      const code = error instanceof KubeError ? error.code : undefined
      if (code === 'NOT_FOUND') return
      if (code !== 'CONFLICT' || attempt === MAX_ATTEMPTS) throw error
    }
  }
}

function withoutOwner(service: ServiceResource): ServiceResource {
  const { annotation, condition } = RECORDS.layer2Owner
  const { [annotation]: _, ...annotations } = service.metadata.annotations ?? {}
  const conditions = service.status?.conditions?.filter(({ type }) => type !== condition)
  return { ...service, metadata: { ...service.metadata, annotations }, status: { ...service.status, conditions } }
}
