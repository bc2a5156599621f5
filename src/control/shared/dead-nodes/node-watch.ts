/** Keeps the report of the nodes that have failed. */
import type { FailureDetector, Logger, Members, Timer } from '../../../ports/index.ts'
import { MissingNodes, type MissingNodesOptions, type NodeVerdict, silenceMsOf } from '../node-verdict/index.ts'
import { isDueForRenewal, type Report } from './report.ts'

export interface NodeWatchOptions extends MissingNodesOptions {
  readonly node: string
  readonly membership: Members & FailureDetector
  readonly log: Logger
}

const OP = 'fastEndpointRemoval'
/** In a shutdown, the probes find the ports closed within this time after the speaker's stop. */
const SHUTDOWN_MS = 1500
/** A node that is back at the very end of the delay needs this long to answer. */
const ANSWER_MS = 200
/** The delay is counted in steps, so that a pause of this node is not taken for the other's silence. */
const STEP_MS = 100
/** On a busy node each step is a little late, and counts in full up to this time. */
const MAX_STEP_MS = 300

export class NodeWatch {
  /** A node that is back within this time is not reported, unless it shuts down. */
  delayMs = 0
  readonly #options: NodeWatchOptions
  readonly #changed: () => void
  readonly #failed = new Map<string, number>()
  /** The nodes that have failed for less than the delay. */
  readonly #waiting = new Map<string, Timer>()
  readonly #missing: MissingNodes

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
    } else if (!this.#waiting.has(node))
      this.#reportAfter(this.delayMs + ANSWER_MS - silenceMsOf(failure), node, failure)
  }

  /** Probes go on meanwhile, and an answer ends the wait. */
  #reportAfter(remainingMs: number, node: string, failure: NodeVerdict): void {
    const { clock, membership } = this.#options
    if (remainingMs > 0) {
      const startMs = clock.monotonic()
      const timer = clock.after(Math.min(STEP_MS, Math.ceil(remainingMs)), () => {
        const elapsedMs = Math.min(clock.monotonic() - startMs, MAX_STEP_MS)
        this.#reportAfter(remainingMs - elapsedMs, node, failure)
      })
      this.#waiting.set(node, timer)
      return
    }
    this.#waiting.delete(node)
    if (membership.livenessOf(node) !== 'alive') this.#report(node, failure)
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

  #report(node: string, { code, message }: NodeVerdict): void {
    const { clock, log } = this.#options
    const reportedMs = this.#failed.get(node)
    if (reportedMs === undefined)
      log.warn({ op: OP, node, reason: code, msg: `no heartbeat, and ${message}: reporting it as unreachable` })
    else if (!isDueForRenewal(reportedMs, clock.now())) return
    this.#failed.set(node, clock.now())
    this.#changed()
  }

  #withdraw(node: string): void {
    this.#endWait(node)
    if (!this.#failed.delete(node)) return
    this.#options.log.info({ op: OP, node, msg: 'no longer reporting the node as unreachable' })
    this.#changed()
  }
}
