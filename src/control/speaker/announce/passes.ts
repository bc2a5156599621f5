import {
  type Admission,
  admit,
  type ChangedNode,
  type ClusterState,
  changesBetween,
  concernedServices,
  isAffected,
} from '../../../core/announcement/index.ts'
import { handlesClass } from '../../../core/kubernetes/service.ts'
import { type Clock, type Logger, type Members, sleep } from '../../../ports/index.ts'
import { type Announcements, DELETED, OTHER_CLASS } from './announcements.ts'
import type { AnnounceProtocol } from './protocol.ts'
import type { Report } from './report.ts'
import type { ServiceIndex } from './service-index.ts'

export interface PassOptions {
  readonly node: string
  readonly membership: Members
  /** In order: bgp, then layer2. */
  readonly protocols: readonly AnnounceProtocol[]
  /** Called after each Service, so that a watchdog can tell a long pass from a blocked process. */
  readonly onProgress?: () => void
  readonly clock: Clock
  readonly log: Logger
}

interface Parts {
  readonly services: ServiceIndex
  readonly announcements: Announcements
  readonly report: Report
  /** Steps the lifecycle, and publishes this node's interfaces. Both can change the state, so it is read afterwards. */
  readonly prepare: () => void
  readonly readState: () => ClusterState
}

/** After this time a pass returns to the event loop, where the news of a dead node may wait. */
const SLICE_MS = 20
/**
 * Slices grow when other work keeps the thread busy, until they have reached both of these. Time alone would not do: a
 * CPU limit stops the process for most of each 100 ms, which would end every slice after a Service or two.
 */
const FULL_SLICE = { ms: 50, services: 50 }

/**
 * An orphan is a Service whose owner is no longer a member. After taking over `MANY_ORPHANS`, the speaker pauses for
 * `GRATUITOUS_MS`. Its log lines, events and further decisions would take the CPU from the gratuitous ARP, for which
 * clients wait.
 */
const MANY_ORPHANS = 50
const GRATUITOUS_MS = 100

/** Repeats the decisions that changes may have outdated. A failover interrupts all other work. */
export class Passes {
  readonly #options: PassOptions
  readonly #parts: Parts
  /** The Services to decide in the next pass. The decisions on all others hold for `#state`. */
  #outdated = new Set<string>()
  #isAllOutdated = true
  #state: ClusterState | undefined
  #hasClusterChanged = true

  constructor(options: PassOptions, parts: Parts) {
    this.#options = options
    this.#parts = parts
  }

  /** Services that share addresses are elected together, so they are outdated together. */
  outdate(services: readonly string[]): void {
    for (const key of this.#parts.services.sharers(services)) this.#outdated.add(key)
  }

  outdateAll(): void {
    this.#isAllOutdated = true
    this.#hasClusterChanged = true
  }

  /** Nodes, speakers or the configuration may differ. The next pass finds out which Services that affects. */
  clusterChanged(): void {
    this.#hasClusterChanged = true
  }

  /** What an interrupted or failed pass leaves undone, the next one does. */
  async run(): Promise<'complete' | 'interrupted' | 'failed'> {
    const { announcements } = this.#parts
    const orphans = this.#hasClusterChanged ? this.#followCluster() : 0
    if (orphans > 0) await this.#commit()
    if (orphans >= MANY_ORPHANS) await sleep(this.#options.clock, GRATUITOUS_MS)
    const services = this.#outdated
    this.#outdated = new Set()
    try {
      await this.#decideInSlices(services)
    } finally {
      if (services.size > 0) this.#outdated = new Set([...services, ...this.#outdated])
    }
    const isComplete = services.size === 0
    if (isComplete) for (const protocol of this.#options.protocols) protocol.finish?.(this.#state!)
    const isCommitted = await this.#commit()
    // Log lines and events come last, because they take as long as the decisions, and clients do not need them. Only
    // one slice is written now, so that the next pass, which may have to give up an address, can start soon.
    if (!this.#hasLostMember()) this.#slice(announcements.unreported(), key => announcements.reportAnnounced(key))
    if (!isCommitted) return 'failed'
    return isComplete ? 'complete' : 'interrupted'
  }

  /** Reads the new state, marks the outdated decisions, and takes over the orphans. Returns their number. */
  #followCluster(): number {
    const { announcements, services, prepare, readState } = this.#parts
    const before = this.#state
    prepare()
    const state = readState()
    const isComparable = before !== undefined && !this.#isAllOutdated
    const changes = isComparable ? changesBetween(before, state, this.#options.node) : 'all'
    this.#state = state
    this.#hasClusterChanged = false
    this.#isAllOutdated = false
    const concerned = changes === 'all' ? [] : concernedServices(changes, services.values())
    // With balanced placement, one Service may move any other.
    if (changes === 'all' || (state.options.balanced && concerned.length > 0)) {
      for (const key of [...services.keys(), ...announcements.keys()]) this.#outdated.add(key)
      return this.#takeOverOrphans(state)
    }
    this.outdate(concerned)
    // The prepared announcements already assume that the owner is lost. So the loss marks decisions as outdated only
    // after the takeover, and all other changes do so before it.
    const isLost = ({ name }: ChangedNode) => state.members?.has(name) === false
    const lost = changes.nodes.filter(isLost)
    this.#outdateBy(changes.nodes.filter(one => !isLost(one)))
    const orphans = lost.length > 0 ? this.#takeOverOrphans(state) : 0
    this.#outdateBy(lost)
    return orphans
  }

  #outdateBy(nodes: readonly ChangedNode[]): void {
    if (nodes.length === 0) return
    const { hash } = this.#state!
    const affected = this.#parts.announcements.dependents(dependency =>
      nodes.some(changed => isAffected(dependency, changed, this.#options.node, hash)),
    )
    for (const key of affected) this.#outdated.add(key)
  }

  #takeOverOrphans(state: ClusterState): number {
    const { minorities, absentSpeakers } = state
    const { announcements } = this.#parts
    const orphans = announcements.orphans(state)
    if (orphans.length === 0) return 0
    // The prepared announcements are right only for a crash. A node in a minority must take over nothing, and the
    // clients of a node that has lost only its speaker must stay there. Both cases need a new decision.
    const isCrash = minorities === undefined && !absentSpeakers?.size
    const decide = this.#decider()
    for (const key of orphans) {
      if (isCrash && !this.#outdated.has(key)) announcements.takeOver(key)
      else decide(key)
    }
    return orphans.length
  }

  /**
   * Stops early if a speaker is lost. A slice may last as long as the pause before it. Otherwise handling the new
   * owners' gratuitous packets could leave this pass no time to give their addresses up.
   */
  async #decideInSlices(keys: Set<string>): Promise<void> {
    const { clock } = this.#options
    let pauseMs = 0
    while (keys.size > 0 && !this.#hasLostMember()) {
      this.#slice(keys, this.#decider(), Math.max(SLICE_MS, pauseMs))
      const pausedAtMs = clock.monotonic()
      if (keys.size > 0) await new Promise<void>(resolve => clock.nextTurn!(resolve))
      pauseMs = clock.monotonic() - pausedAtMs
    }
  }

  /** Handles keys until the slice is full or its time is over, and removes them from the set. */
  #slice(keys: Set<string>, handle: (key: string) => void, sliceMs = SLICE_MS): void {
    const { clock } = this.#options
    const startMs = clock.monotonic()
    let handled = 0
    for (const key of keys) {
      handle(key)
      keys.delete(key)
      handled++
      const limitMs = handled < FULL_SLICE.services ? sliceMs : Math.min(sliceMs, FULL_SLICE.ms)
      if (clock.nextTurn !== undefined && clock.monotonic() - startMs >= limitMs) return
    }
  }

  #hasLostMember(): boolean {
    if (!this.#hasClusterChanged) return false
    const members = this.#options.membership.members()
    return [...(this.#state!.members ?? [])].some(name => !members?.has(name))
  }

  /** Use the result only in this turn of the event loop: the planners cache Services, which may change afterwards. */
  #decider(): (key: string) => void {
    const { protocols, log, onProgress } = this.#options
    const state = this.#state!
    const planners = new Map(protocols.map(protocol => [protocol, protocol.planner(state)]))
    return key => {
      log.debug({ event: 'startUpdate', msg: 'start of service update', service: key })
      const admission = this.#admit(key, state)
      if ('pool' in admission) this.#parts.announcements.announce(admission, planners)
      else this.#parts.announcements.refuse(key, admission.reasons[0])
      log.debug({ event: 'endUpdate', msg: 'end of service update', service: key })
      onProgress?.()
    }
  }

  #admit(key: string, { config, isLeased, options }: ClusterState): Admission {
    const service = this.#parts.services.get(key)
    if (service === undefined) return { reasons: [DELETED] }
    // A class never changes, but the Service may have been deleted and created again while the watch was interrupted.
    if (!handlesClass(service, options.lbClass)) return { reasons: [OTHER_CLASS] }
    const admission = admit(service, config, isLeased)
    if ('reasons' in admission) this.#parts.report.refused(service, admission.reasons[0])
    return admission
  }

  /** False if a protocol failed. The others commit all the same. */
  async #commit(): Promise<boolean> {
    let isCommitted = true
    for (const protocol of this.#options.protocols) {
      try {
        await protocol.commit()
      } catch (error) {
        isCommitted = false
        this.#parts.report.commitFailed(protocol.name, error)
      }
    }
    return isCommitted
  }
}
