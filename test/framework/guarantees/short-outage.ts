/** The guarantee that a pause or a link flap costs the clients of a layer 2 address nothing. */
import { type Fault, type FaultKind, HARMLESS } from '../faults/kinds.ts'
import { boundMs } from './bounds.ts'
import { isHealthy, passesCheck } from './health.ts'
import { type Judge, LAG_MS, pauseWaitMs, problemIf, type Run, type Subject, settleMs } from './judge.ts'
import { type Moment, throughout } from './moments.ts'

export const SILENCING: readonly FaultKind[] = ['link-down', 'node-hangs', 'partition']

export function shortOutage(run: Run, { service, address }: Subject): Judge {
  const { moments, options } = run
  const { holdDownSeconds, balancedPlacement, requireMajority, without = [] } = options
  const hasOwnRules = holdDownSeconds > 0 || balancedPlacement || requireMajority || without.includes('quiet-takeover')
  if (pauseWaitMs(run, service) === 0 || hasOwnRules) return () => undefined

  const short = shortOutages(run)
  const hasOutage = ({ faults }: Moment) => faults.all.some(({ id }) => short.has(id))
  const isCalm = (moment: Moment) => {
    const { event, faults, isStalled } = moment
    const isFit = (node: string) => isHealthy(node, moment) && passesCheck(node, moment)
    return (
      !isStalled &&
      event?.kind !== 'endpoints' &&
      event?.kind !== 'speaker' &&
      faults.all.every(fault => short.has(fault.id) || changesNoOwner(fault)) &&
      (hasOutage(moment) || options.nodes.every(isFit))
    )
  }
  const isLongAfterOutage = throughout(moments, [boundMs('established'), 0], moment => !hasOutage(moment))
  const applies = throughout(moments, [settleMs(run), LAG_MS], isCalm)
  let nextHop: string | undefined
  return ({ paths }, i) => {
    const before = nextHop
    nextHop = paths[address]?.[0]?.via ?? before
    if (!applies[i] || isLongAfterOutage[i]) return undefined
    return problemIf(before !== undefined && nextHop !== before, `the client moves from ${before} to ${nextHop}`)
  }
}

/** Behind a filter for memberlist, speakers may disagree about the members without any outage. */
function changesNoOwner({ kind, port }: Fault): boolean {
  return kind === 'port-closed' ? !port!.startsWith('memberlist') : HARMLESS.includes(kind)
}

/** The faults that silence one node for a short time, with no other outage just before or after. */
function shortOutages({ moments }: Run): Set<number> {
  const outages: { faults: Set<Fault>; beginMs: number; endMs: number }[] = []
  for (const [i, { faults, clockMs }] of moments.entries()) {
    const silencing = faults.all.filter(({ kind }) => SILENCING.includes(kind))
    if (silencing.length === 0) continue
    if (clockMs - (outages.at(-1)?.endMs ?? -Infinity) > boundMs('established'))
      outages.push({ faults: new Set(), beginMs: clockMs, endMs: clockMs })
    const outage = outages.at(-1)!
    for (const fault of silencing) outage.faults.add(fault)
    outage.endMs = moments[i + 1]?.clockMs ?? Infinity
  }
  const short = outages.filter(({ faults, beginMs, endMs }) => {
    const machines = new Set([...faults].flatMap(({ on }) => on))
    return machines.size === 1 && endMs - beginMs <= boundMs('pause')
  })
  return new Set(short.flatMap(({ faults }) => [...faults].map(({ id }) => id)))
}
