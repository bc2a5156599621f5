/** The guarantees for a layer 2 address that changes between living nodes. */
import { type Fault, HARMLESS } from '../faults/kinds.ts'
import { boundMs } from './bounds.ts'
import { canServe, passesCheck } from './health.ts'
import { type Judge, LAG_MS, problemIf, type Run, type Subject, settleMs } from './judge.ts'
import { type Moment, throughout } from './moments.ts'
import { SILENCING } from './short-outage.ts'

export function alwaysAnswered(run: Run, subject: Subject): Judge {
  const applies = onlyHandovers(run, subject)
  return ({ announcers, faults }, i) => {
    if (!applies[i] || faults.has(...SILENCING)) return undefined
    return problemIf(!announcers[subject.address]?.length, 'nobody answers for it, although all nodes are there')
  }
}

export function connectionsKept(run: Run, subject: Subject): Judge {
  if (!run.options.keepConnections) return () => undefined
  const applies = onlyHandovers(run, subject)
  return ({ event }, i) => {
    if (!applies[i]) return undefined
    const node = event?.kind === 'reset' && event.address === subject.address ? event.by : undefined
    return problemIf(node !== undefined, `${node} has reset a connection of another node`)
  }
}

/** For each moment: whether nothing has happened but drains, and link flaps or pauses of a single node. */
function onlyHandovers(run: Run, { service }: Subject): boolean[] {
  const { nodes, holdDownSeconds, requireMajority, without = [], closedPorts = [] } = run.options
  const hasOwnRules = holdDownSeconds > 0 || requireMajority || without.length + closedPorts.length > 0
  const span: [number, number] = [boundMs('served') + settleMs(run), LAG_MS]
  const isCalmBesides = (node: string, moment: Moment) => {
    const isOfNode = ({ kind, on }: Fault) => on.join() === node && (kind !== 'partition' || isPaused(node, moment))
    const isAllowed = (fault: Fault) =>
      SILENCING.includes(fault.kind) ? isOfNode(fault) : fault.kind === 'node-drained' || HARMLESS.includes(fault.kind)
    const isFit = (other: string) => canServe(other, service, moment, run) && passesCheck(other, moment)
    const isCalm = !moment.isStalled && moment.event?.kind !== 'endpoints' && moment.event?.kind !== 'speaker'
    return isCalm && moment.faults.all.every(isAllowed) && nodes.every(other => other === node || isFit(other))
  }
  const byNode = hasOwnRules ? [] : nodes.map(node => throughout(run.moments, span, one => isCalmBesides(node, one)))
  const hasServer = (moment: Moment) => nodes.some(node => canServe(node, service, moment, run))
  return run.moments.map((moment, i) => byNode.some(applies => applies[i]) && hasServer(moment))
}

/** A paused machine hangs and is cut off. The two faults begin and end one after the other. */
function isPaused(node: string, { faults, event }: Moment): boolean {
  return faults.hit(node, 'node-hangs') || (event?.kind === 'repair' && event.fault.kind === 'node-hangs')
}
