/**
 * Upstream waits about 5 s for a silent node. If one is back sooner, its addresses have moved here where upstream would
 * have left them, and their connections are broken. One speaker then says how to prevent that.
 */
import { nodes } from '../../../api/kubernetes/index.ts'
import { admit, type ClusterState, Layer2Planner } from '../../../core/announcement/index.ts'
import { handlesClass } from '../../../core/kubernetes/service.ts'
import { type Clock, type EventRecorder, eventTarget, type FailureDetector, type Logger } from '../../../ports/index.ts'
import type { Lifecycle } from '../lifecycle/index.ts'

export interface ShortOutagesOptions {
  readonly node: string
  readonly membership: FailureDetector
  readonly lifecycle: Pick<Lifecycle, 'conduct'>
  /** `--failure-detection-time`. */
  readonly detectionMs: number
  readonly recorder: EventRecorder
  readonly clock: Clock
  readonly log: Logger
}

const SHORT_MS = 5000

export class ShortOutages {
  readonly #options: ShortOutagesOptions
  /** The lost owners that this speaker is to report, and since when each has been silent. */
  readonly #silentMs = new Map<string, number>()
  #before: ClusterState | undefined

  constructor(options: ShortOutagesOptions) {
    this.#options = options
  }

  /** Call it with each state for which all Services were decided. */
  follow(state: ClusterState): void {
    const { clock, detectionMs } = this.#options
    const nowMs = clock.monotonic()
    for (const [node, sinceMs] of this.#silentMs) {
      const isShort = nowMs - sinceMs <= SHORT_MS
      if (isShort && !state.members?.has(node)) continue
      this.#silentMs.delete(node)
      if (isShort) this.#report(node, nowMs - sinceMs)
    }
    for (const node of this.#lostOwners(state)) this.#silentMs.set(node, nowMs - detectionMs)
    this.#before = state
  }

  /**
   * The owners that have just died, if this speaker is to report them. Only the remaining speaker with the first node
   * name reports, and not while it is cut off itself, because its takeovers then reach no client.
   */
  #lostOwners({ members, absentSpeakers }: ClusterState): string[] {
    const { node: self, membership, lifecycle } = this.#options
    const before = this.#before
    if (before?.members === undefined || members === undefined || members === before.members) return []
    if (lifecycle.conduct.isCutOff || [...members].some(node => node < self)) return []
    return [...before.members]
      .filter(node => !members.has(node) && !absentSpeakers?.has(node) && membership.livenessOf(node) === 'dead')
      .filter(node => ownsAny(node, before))
  }

  #report(node: string, silentMs: number): void {
    const { recorder, log } = this.#options
    const msg =
      `node ${node} was silent for only ${(silentMs / 1000).toFixed(1)} s, but its layer 2 addresses moved, ` +
      'which breaks their open connections. To prevent that, give the speakers a longer --failure-detection-time ' +
      '(4s covers a link that flaps), or keep connections with the node agent (Helm: keepConnections.enabled)'
    log.warn({ event: 'shortOutage', node, msg })
    recorder.event(eventTarget(nodes, { name: node, uid: node }), 'Warning', 'shortOutage', msg)
  }
}

function ownsAny(node: string, state: ClusterState): boolean {
  const planner = new Layer2Planner(state)
  for (const service of state.services?.() ?? []) {
    if (!handlesClass(service, state.options.lbClass)) continue
    const admission = admit(service, state.config, state.isLeased)
    if ('pool' in admission && planner.decide(admission, node).announces) return true
  }
  return false
}
