/**
 * A speaker that is cut off sees no better node, so it keeps its routes although its kube-proxy fails the health check.
 * When its link is back, BGP may be up before it has found the other speakers, and the router would send it traffic
 * that it cannot forward. So the routes are held back until a session has been up for as long as that search takes.
 */
import { passesCheck } from '../../../core/announcement/index.ts'
import { type Clock, type Connectivity, type NodeReports, SEARCH_MS } from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'

const LOOK_MS = 200

export interface RouteHoldOptions {
  readonly node: string
  readonly membership: Connectivity & NodeReports
  readonly hasSession: () => boolean
  readonly clock: Clock
}

export class RouteHold {
  readonly #options: RouteHoldOptions
  /** Without kube-proxy the check always fails, and that means nothing. */
  #hasSeenKubeProxy = false
  #untilMs = Number.NEGATIVE_INFINITY
  #isHolding = false

  constructor(options: RouteHoldOptions) {
    this.#options = options
  }

  get isHolding(): boolean {
    return this.#isHolding
  }

  /** Follows membership and sessions, and calls the listener when `isHolding` has changed. */
  subscribe(listener: () => void): () => void {
    const { membership, hasSession, clock } = this.#options
    const update = () => {
      const now = clock.monotonic()
      const isInDoubt = this.#isInDoubt()
      if (isInDoubt && !hasSession()) this.#untilMs = now + SEARCH_MS
      alarm.set(isInDoubt ? now + LOOK_MS : undefined)
      const wasHolding = this.#isHolding
      this.#isHolding = isInDoubt && now < this.#untilMs
      if (this.#isHolding !== wasHolding) listener()
    }
    const alarm = new Alarm(clock, update)
    const unsubscribe = membership.subscribe(update)
    return () => {
      unsubscribe()
      alarm.set(undefined)
    }
  }

  #isInDoubt(): boolean {
    const { node, membership } = this.#options
    const reports = membership.reports()
    this.#hasSeenKubeProxy ||= [...reports.values()].some(passesCheck)
    return this.#hasSeenKubeProxy && membership.isCutOff() && reports.get(node)?.forwarding === 'failed'
  }
}
