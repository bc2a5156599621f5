/** Why assigned Services are not announced here. */
import type { Announcement, NotAnnounced } from '../../../core/announcement/index.ts'
import { LastingProblems } from '../../../core/reasons/lasting-problems.ts'
import type { Reason } from '../../../core/reasons/reason.ts'
import { type Gauge, type Metrics, SPEAKER_METRICS } from '../../../ports/index.ts'

/** What each protocol decided for a Service. */
export type Outcomes = readonly (readonly [protocol: string, outcome: Announcement | NotAnnounced])[]

/** Another node was elected, or is handing over. This is normal, and would need series for nearly every Service. */
const NORMAL: readonly (string | undefined)[] = ['electionLost', 'waitingForAgent']
/** The node could serve the Service, but its address has to be on other nodes, which cannot. */
const LEFT_OUT: readonly (string | undefined)[] = ['noCommonNode', 'ownNodeCannotAnnounce']

/**
 * The gauge `metallb_speaker_service_not_announced`: at most one series for each Service and protocol. A protocol
 * without an advertisement for the Service is left out, unless both have none.
 */
export class Unannounced {
  readonly #gauge: Gauge
  readonly #node: string
  /** Causes by protocol and Service. */
  readonly #shown = new Map<string, Map<string, string>>()
  /** Services that no node announces, and that have an event for it. */
  readonly #reported = new LastingProblems()

  constructor(metrics: Metrics, node: string) {
    this.#node = node
    this.#gauge = metrics.gauge(SPEAKER_METRICS.notAnnounced)
  }

  /**
   * Returns a reason for a new event, if any: that labels keep every node from announcing the Service. This may begin
   * without a change of this node, when another node gets the label. Or one of `LEFT_OUT`.
   */
  show(service: string, outcomes: Outcomes): Reason | undefined {
    const causes = new Map(outcomes.map(([protocol, outcome]) => [protocol, causeOf(outcome)]))
    const advertised = [...causes].filter(([, cause]) => cause !== 'notAdvertised')
    for (const [protocol, cause] of causes) {
      const isHidden = NORMAL.includes(cause) || (cause === 'notAdvertised' && advertised.length > 0)
      this.#set(protocol, service, isHidden ? undefined : cause)
    }
    const warning = advertised.every(([, cause]) => cause === 'nodeLabeledExcludeBalancers')
      ? this.#skipped(outcomes.filter(([protocol]) => causes.get(protocol) !== 'notAdvertised'))
      : leftOut(outcomes, causes)
    return this.#reported.update(service, warning === undefined ? [] : [warning.code]).length > 0 ? warning : undefined
  }

  /** The Service cannot be announced by any protocol; `cause` is absent where it has no address either. */
  refuse(service: string, protocols: readonly string[], cause?: string): void {
    for (const protocol of protocols) this.#set(protocol, service, cause)
    this.#reported.update(service, [])
  }

  /** If every protocol that should announce it has this reason, and it names this node. */
  #skipped(outcomes: Outcomes): Reason | undefined {
    const skipped = outcomes.map(([, outcome]) =>
      'addresses' in outcome ? undefined : outcome.reasons().find(({ code }) => code === 'announceSkipped'),
    )
    const [first] = skipped
    return skipped.every(reason => reason !== undefined) && first?.object?.name === this.#node ? first : undefined
  }

  #set(protocol: string, service: string, cause: string | undefined): void {
    const shown = this.#shown.getOrInsertComputed(protocol, () => new Map<string, string>())
    const before = shown.get(service)
    if (before === cause) return
    if (before !== undefined) this.#gauge.remove(this.#labels(service, protocol, before))
    if (cause === undefined) shown.delete(service)
    else {
      shown.set(service, cause)
      this.#gauge.set(1, this.#labels(service, protocol, cause))
    }
  }

  #labels(service: string, protocol: string, reason: string) {
    return { service, protocol, node: this.#node, reason }
  }
}

function leftOut(outcomes: Outcomes, causes: ReadonlyMap<string, string | undefined>): Reason | undefined {
  for (const [protocol, outcome] of outcomes)
    if (LEFT_OUT.includes(causes.get(protocol)) && 'reasons' in outcome)
      return outcome.reasons().find(({ code }) => LEFT_OUT.includes(code))
  return undefined
}

/** Undefined where an address is announced. */
function causeOf(outcome: Announcement | NotAnnounced): string | undefined {
  if (!('addresses' in outcome)) return outcome.cause()
  const [first] = outcome.addresses
  return outcome.addresses.every(({ failure }) => failure !== undefined) ? first?.failure?.code : undefined
}
