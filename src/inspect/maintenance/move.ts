/** Can a Service move to a node, and has it moved? */
import { type Admitted, admit, explainBgp } from '../../core/announcement/index.ts'
import { formatReason } from '../../core/reasons/reason.ts'
import { movesOf, nothingMoves, type Progress, pendingMoves } from './progress.ts'
import type { Situation } from './situation.ts'

const IGNORED =
  'the speakers ignore a preferred node, ' +
  "because one of them is upstream's or sends no report, or they have no memberlist"

/** `now` has the annotation that names the node. Undefined if the node would be the owner. */
export function whyNotMovable(key: string, node: string, now: Situation): string | undefined {
  const admitted = now.services.get(key)
  if (admitted === undefined) return whyNotAdmitted(key, now)
  const owner = now.ownerOf(key)
  if (owner === node) return undefined
  if (owner === undefined && explainBgp(admitted.service, now.state).nodes.some(({ announces }) => announces))
    return `Service ${key} is announced by BGP only, where routers choose the node`
  if (now.upToDateOwnerOf(admitted) === node) return IGNORED
  const reasons = now.reasonsOf(admitted, node)
  // The only preference that goes before the Service's own is that of an older Service with the same address.
  const isShared = reasons.some(({ code, object }) => code === 'electionLost' && object?.kind === 'Service')
  const what = isShared ? 'it shares its address with an older Service' : `node ${node} cannot announce it`
  return `Service ${key} cannot move, because ${what}: ${reasons.map(formatReason).join('; ')}`
}

/** `node` is undefined if the preference was removed. */
export function moveProgress(key: string, node: string | undefined, before: Situation, now: Situation): Progress {
  const refusal = node === undefined ? undefined : whyNotMovable(key, node, now)
  if (refusal !== undefined) return nothingMoves({ kind: 'blocked', message: refusal })
  const admitted = now.services.get(key)
  const keys = admitted === undefined ? [] : sharersOf(admitted, now)
  const message = `Service ${key} is announced by layer 2 from ${now.ownerOf(key) ?? 'no node'}`
  return {
    moves: movesOf(keys, before, now),
    stays: [],
    routes: [],
    outcome: pendingMoves(keys, now) ?? { kind: 'done', message },
  }
}

/** With the Service itself. */
function sharersOf({ addresses }: Admitted, { state }: Situation): string[] {
  const holders = addresses.flatMap(address => [...state.holdersOf(address)])
  return [...new Set(holders.map(({ key }) => key))].sort()
}

function whyNotAdmitted(key: string, { state }: Situation): string {
  const service = [...(state.services?.() ?? [])].find(one => one.key === key)
  if (service === undefined) return `there is no Service ${key}`
  const admission = admit(service, state.config)
  return 'reasons' in admission ? formatReason(admission.reasons[0]) : `Service ${key} is for another load balancer`
}
