/** Keeps the report of the nodes that have failed. */
import { afterRunningFor, type FailureDetector, type Logger, type Members, type Timer } from '../../../ports/index.ts'
import {
  MissingNodes,
  type MissingNodesOptions,
  msUntilPauseIsRuledOut,
  type NodeVerdict,
  probeMsOf,
} from '../node-verdict/index.ts'
import { type Finding, isDueForRenewal, type Report } from './report.ts'

export interface NodeWatchOptions extends MissingNodesOptions {
  readonly node: string
  readonly membership: Members & FailureDetector
  readonly log: Logger
}

const OP = 'fastEndpointRemoval'
/** In a shutdown, the probes find the ports closed within this time after the speaker's stop. */
const SHUTDOWN_MS = 1500
/** If the next probe is this much overdue, the speaker has probably been paused, and the node may be back. */
const OVERDUE_MS = 500

interface FailedNode extends Finding {
  /** Until this monotonic time, a request is answered without waiting for the next probe. */
  readonly currentUntilMs: number
}

export class NodeWatch {
  /** A node that is back within this time is not reported, unless it shuts down. */
  delayMs = 0
  readonly #options: NodeWatchOptions
  readonly #changed: () => void
  readonly #failed = new Map<string, FailedNode>()
  /** The nodes that have failed for less than the delay. */
  readonly #waiting = new Map<string, Timer>()
  readonly #missing: MissingNodes
  #request = ''

  /** Starts at once. `changed` is called when the report has changed. */
  constructor(options: NodeWatchOptions, changed: () => void) {
    this.#options = options
    this.#changed = changed
    this.#missing = new MissingNodes(options, (node, failure, sinceMs) => {
      if (failure === undefined) this.#withdraw(node)
      else this.#onFailure(node, failure, sinceMs!)
    })
  }

  get report(): Report {
    return this.#failed
  }

  /** Confirms the report to the controller that has made this request. */
  answer(request: string): void {
    if (request === this.#request) return
    this.#request = request
    const nowMs = this.#options.clock.monotonic()
    for (const [node, failed] of this.#failed)
      if (nowMs <= failed.currentUntilMs) this.#failed.set(node, { ...failed, request })
    this.#changed()
  }

  stop(): void {
    this.#missing.stop()
    for (const node of this.#waiting.keys()) this.#endWait(node)
  }

  #onFailure(node: string, failure: NodeVerdict, missingSinceMs: number): void {
    // If the ports of a node that is reported already are closed, it is booting.
    if (this.#failed.has(node)) this.#report(node, failure)
    else if (failure.code === 'stopped') {
      this.#endWait(node)
      if (this.#shutsDown(node, missingSinceMs)) this.#report(node, failure)
    } else if (!this.#waiting.has(node)) this.#reportAfter(msUntilPauseIsRuledOut(failure, this.delayMs), node, failure)
  }

  /** Probes go on meanwhile, and an answer ends the wait. */
  #reportAfter(remainingMs: number, node: string, failure: NodeVerdict): void {
    const { clock, membership } = this.#options
    const reportUnlessAlive = (): void => {
      this.#waiting.delete(node)
      if (membership.livenessOf(node) !== 'alive') this.#report(node, failure)
    }
    if (remainingMs > 0) this.#waiting.set(node, afterRunningFor(clock, remainingMs, reportUnlessAlive))
    else reportUnlessAlive()
  }

  #endWait(node: string): void {
    this.#waiting.get(node)?.cancel()
    this.#waiting.delete(node)
  }

  /**
   * Closed ports alone say nothing about Pods, which run on while k3s restarts. But the speaker is a Pod too: if it was
   * told to stop together with kubelet, the node shuts down.
   */
  #shutsDown(node: string, missingSinceMs: number): boolean {
    const { membership, clock } = this.#options
    return membership.livenessOf(node) === 'left' && clock.monotonic() - missingSinceMs < SHUTDOWN_MS
  }

  #report(node: string, failure: NodeVerdict): void {
    const { clock, log } = this.#options
    const { code, message } = failure
    const before = this.#failed.get(node)
    if (before === undefined)
      log.warn({ op: OP, node, reason: code, msg: `no heartbeat, and ${message}: reporting it as unreachable` })
    const keepsTime = before !== undefined && !isDueForRenewal(before.timeMs, clock.now())
    this.#failed.set(node, {
      timeMs: keepsTime ? before.timeMs : clock.now(),
      request: this.#request,
      currentUntilMs: clock.monotonic() + probeMsOf(failure) + OVERDUE_MS,
    })
    if (!keepsTime || before.request !== this.#request) this.#changed()
  }

  #withdraw(node: string): void {
    this.#endWait(node)
    if (!this.#failed.delete(node)) return
    this.#options.log.info({ op: OP, node, msg: 'no longer reporting the node as unreachable' })
    this.#changed()
  }
}
