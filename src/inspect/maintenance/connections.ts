/** The connections that still pass through a drained node, where connections are kept. They end if it reboots. */
import { type PodResource, podsOf } from '../../api/index.ts'
import { escapeControls } from '../../core/text/controls.ts'
import { counted } from '../../core/text/words.ts'
import { Failed } from '../failed.ts'
import { settingOf } from '../source/index.ts'
import type { Change } from './changes.ts'
import { addressesOf, type OpenConnections, type Outcome } from './progress.ts'
import type { Situation } from './situation.ts'

/** Adds the connections to the progress of a drain. If it `waits`, it is done only when there are none. */
export function withConnections(drain: Change, node: string, waits: boolean): Change {
  return {
    apply: drain.apply,
    check(before) {
      drain.check(before)
      if (waits && podOn(node, before) === undefined)
        throw new Failed(
          escapeControls(`no Pod on ${node} counts connections: --wait-for-connections needs keepConnections`),
        )
    },
    async progress(before, now, client) {
      const progress = await drain.progress(before, now, client)
      // While the Pod is replaced, the count is not known.
      const pod = podOn(node, now) ?? podOn(node, before)
      if (progress.outcome.kind !== 'done' || pod === undefined) return progress
      const counts = await client.connections(pod)
      if (counts !== undefined && 'unknown' in counts) {
        const warning = 'its connections cannot be counted, and a reboot may break some'
        const message = `${progress.outcome.message}; ${warning}: ${escapeControls(counts.unknown)}`
        return { ...progress, outcome: { kind: waits ? 'unknown' : 'done', message } }
      }
      const connections = counts && withServices(counts, now)
      return { ...progress, connections, outcome: outcomeOf(progress.outcome, connections, node, waits) }
    },
  }
}

function podOn(node: string, { facts }: Situation): PodResource | undefined {
  const pods = podsOf('return-path', facts.cluster.pods)
  return pods.find(pod => pod.spec?.nodeName === node && Number(settingOf(pod, 'keep-connections-port')) > 0)
}

function withServices(counts: ReadonlyMap<string, number>, now: Situation): OpenConnections[] {
  const servicesOf = (address: string) =>
    [...now.services.keys()].filter(key => addressesOf(key, now).includes(address))
  const all = [...counts].map(([address, count]) => ({ address, services: servicesOf(address), count }))
  return all.sort((a, b) => b.count - a.count)
}

function outcomeOf(
  drained: Outcome,
  connections: readonly OpenConnections[] | undefined,
  node: string,
  waits: boolean,
): Outcome {
  const done = (more: string): Outcome => ({ kind: 'done', message: `${drained.message}; ${more}` })
  const waiting = (message: string): Outcome => ({ kind: 'waiting', message })
  if (connections === undefined)
    return waits
      ? waiting(`the node agent on ${node} to answer by port-forward`)
      : done('its connections are not known, because its node agent does not answer')
  const total = connections.reduce((sum, { count }) => sum + count, 0)
  if (total === 0) return done('no connection passes through it')
  const open = counted(total, 'connection')
  return waits
    ? waiting(`${open} through ${node} to end`)
    : done(`a reboot would break ${open} (see --wait-for-connections)`)
}
