/** The worst outage of a Service, and the advice that shortens it. */
import type { WaitReason } from '../../../core/announcement/index.ts'
import type { Facts, ServiceFacts } from './facts.ts'
import { type Outage, outagesOf } from './outages.ts'
import type { Change } from './remedies.ts'

/** Several outages can be equally long, and each can need a change of its own. */
const MAX_CHANGES = 3

export interface Worst {
  readonly outage: Outage
  /** Rounded. Infinity: until the node returns. */
  readonly seconds: number
  /** Those of the Service and of all its outages, because a shorter outage with an unknown may be the longest. */
  readonly unknowns: readonly string[]
  /** Why its address waits, even if another outage is longer. */
  readonly wait: WaitReason | undefined
}

/** The facts after some changes. */
interface Trial {
  readonly changes: readonly Change[]
  readonly service: ServiceFacts
  readonly facts: Facts
  readonly worst: Worst
}

export function worstOf(service: ServiceFacts, facts: Facts): Worst {
  const outages = outagesOf(service, facts)
  const outage = outages.reduce((a, b) => (isWorse(b, a) ? b : a))
  const unknowns = new Set(service.unknowns)
  for (const one of outages) for (const unknown of one.unknowns ?? []) unknowns.add(unknown)
  return {
    outage,
    seconds: roundedSeconds(outage.ms),
    unknowns: [...unknowns],
    wait: outages.find(({ wait }) => wait)?.wait,
  }
}

/**
 * The fewest changes after which the forecast is shorter, with their prices. Undefined if there are none, or if the
 * Service has something that is not modelled, so that no trial would say anything.
 */
export function adviceFor(service: ServiceFacts, facts: Facts, worst: Worst): string | undefined {
  if (service.unknowns.length > 0) return undefined
  // A queue: the loop also visits the trials that it adds.
  const trials: Trial[] = [{ changes: [], service, facts, worst }]
  for (const before of trials) {
    for (const remedy of before.worst.outage.remedies ?? []) {
      const change = remedy(before.service, before.facts)
      if (change === undefined) continue
      const after = withChange(before, change)
      if (isShorter(after.worst, worst)) return adviceText(after.changes)
      if (after.changes.length < MAX_CHANGES) trials.push(after)
    }
  }
  return undefined
}

function withChange(before: Trial, change: Change): Trial {
  const { service = before.service, facts = before.facts } = change
  return { changes: [...before.changes, change], service, facts, worst: worstOf(service, facts) }
}

/** A time that is lower only because less is known is not shorter. None is longer than an outage without an end. */
function isShorter(after: Worst, before: Worst): boolean {
  if (after.seconds >= before.seconds) return false
  return before.seconds === Infinity || after.unknowns.every(unknown => before.unknowns.includes(unknown))
}

function adviceText(changes: readonly Change[]): string {
  return changes.map(({ text, price }) => (price === undefined ? text : `${text} (price: ${price})`)).join(', and ')
}

/** The time counts first. Among equal outages the name decides, so that the result does not vary between calls. */
function isWorse(a: Outage, b: Outage): boolean {
  const [secondsOfA, secondsOfB] = [roundedSeconds(a.ms), roundedSeconds(b.ms)]
  if (secondsOfA !== secondsOfB) return secondsOfA > secondsOfB
  return a.fails === b.fails ? a.node < b.node : a.fails === 'all'
}

/** As a person would: up to one second, to seconds, then to five seconds, and then to minutes. */
function roundedSeconds(ms: number): number {
  const seconds = ms / 1000
  if (seconds < 1) return Math.ceil(seconds)
  const step = seconds < 10 ? 1 : seconds < 120 ? 5 : 60
  return Math.round(seconds / step) * step
}
