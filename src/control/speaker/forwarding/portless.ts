/** Tells a node that serves without kube-proxy's health port from one whose kube-proxy is down. */
import { type NodeReport, passesCheck } from '../../../core/announcement/index.ts'
import { GRACE_MS } from './verdict.ts'

/** If the port was open once and is closed on all nodes for this long, kube-proxy has been replaced. */
const REPLACED_MS = 600_000

export interface PortObservation {
  readonly passes: boolean
  /** The connection was refused. A timeout says nothing: this process may have been stalled. */
  readonly isClosed: boolean
  readonly isIsolated: boolean
  readonly others: readonly NodeReport[]
  readonly nowMs: number
}

export class PortHistory {
  #wasOpenHere = false
  #wasOpenAnywhere = false
  /** Since when no node has the port, in monotonic milliseconds. */
  #closedSinceMs: number | undefined
  #isPortless = false

  /** Once true, it stays so until the check passes on this node. */
  get isPortless(): boolean {
    return this.#isPortless
  }

  observe({ passes, isClosed, isIsolated, others, nowMs }: PortObservation): void {
    const hasServedLong = nowMs - (this.#closedSinceMs ?? nowMs) >= (this.#wasOpenAnywhere ? REPLACED_MS : GRACE_MS)
    // A new speaker has no history. Without this rule, a rollout would empty all nodes without the port.
    const isLikeOthers = !this.#wasOpenHere && others.some(({ portless }) => portless)
    this.#isPortless = !passes && (this.#isPortless || (isClosed && (hasServedLong || isLikeOthers)))
    const isOpenAnywhere = passes || others.some(passesCheck)
    this.#wasOpenHere ||= passes
    this.#wasOpenAnywhere ||= isOpenAnywhere
    this.#closedSinceMs = isOpenAnywhere || isIsolated ? undefined : (this.#closedSinceMs ?? nowMs)
  }
}
