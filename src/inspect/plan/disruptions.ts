/** What a change would break. `plan --strict` fails on each of these. */
import { explainLoss } from '../../control/configure/index.ts'
import { lossRefusal } from '../../control/controller/webhooks/index.ts'
import { familyOf, lostAddresses } from '../../control/shared/prediction/index.ts'
import { objectKey } from '../../core/kubernetes/object.ts'
import { shortList } from '../../core/text/words.ts'
import type { ExplainOptions } from '../explain/index.ts'
import type { Cluster } from '../source/index.ts'
import { byKey, newReasons } from './compare.ts'
import { announces, causeAmong } from './losses.ts'
import type { PlannedService } from './plan.ts'
import type { PoolLoss } from './pool-losses.ts'
import type { SessionChange } from './sessions.ts'
import { familiesWhenHealthy } from './when-healthy.ts'

export interface Disruption {
  readonly kind: 'refusal' | 'address' | 'announcement' | 'session'
  readonly message: string
}

/** A plan's Services, and the cluster in which they have these addresses. */
interface State {
  readonly services: readonly PlannedService[]
  readonly cluster: Cluster
}

export function refusalDisruption(loss: PoolLoss): Disruption {
  return { kind: 'refusal', message: `The webhook would refuse the change: ${lossRefusal(loss, loss.losers)}` }
}

export function sessionDisruption({ peer, kind, nodes, settings }: SessionChange): Disruption {
  const sessions = `The sessions of BGPPeer ${peer}${nodes.length > 0 ? ` on ${shortList(nodes)}` : ''}`
  const outcome = kind === 'ends' ? 'would end' : `would reset, for a change of: ${settings.join(', ')}`
  return { kind: 'session', message: `${sessions} ${outcome}` }
}

export function serviceDisruptions(before: State, after: State, options: ExplainOptions): Disruption[] {
  const planned = byKey(after.services)
  const silent = before.services.filter(({ pool, announcements }) => pool !== null && announcements.length === 0)
  const silentAfter = silent.flatMap(service => planned.get(objectKey(service)) ?? [])
  const healthyBefore = familiesWhenHealthy(before.cluster, silent, options)
  const healthyAfter = familiesWhenHealthy(after.cluster, silentAfter, options)
  return before.services.flatMap(old => {
    const service = objectKey(old)
    const now = planned.get(service)
    const [had, has] = [healthyBefore.get(service), healthyAfter.get(service)]
    const losesAnnouncement = (address: string) =>
      had === undefined
        ? announces(old, address) && !announces(now, address)
        : had.includes(familyOf(address)) && !has?.includes(familyOf(address))
    const kept = old.addresses.filter(address => now?.addresses.includes(address))
    const losses = [
      ...lostAddresses(old.addresses, now?.addresses ?? []).map(lost => ({ ...lost, what: 'address' as const })),
      ...kept.filter(losesAnnouncement).map(address => ({ address, what: 'announcement' as const })),
    ]
    return losses.map(loss => {
      const cause = now === undefined ? 'the Service is deleted' : causeAmong(newReasons(old, now))
      return { kind: loss.what, message: explainLoss({ service, ...loss, cause }) }
    })
  })
}
