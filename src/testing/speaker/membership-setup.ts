/** The membership of the speaker on node a. A test says what memberlist and heartbeats observe. */

import type { Lifecycle } from '../../control/speaker/lifecycle/index.ts'
import type { CombinedOptions } from '../../control/speaker/membership/combined.ts'
import { CombinedMembership, type MemberlistMembership } from '../../control/speaker/membership/index.ts'
import type { ListedMember } from '../../control/speaker/membership/memberlist.ts'
import { type GossipedStatus, readMeta, writeMeta } from '../../control/speaker/membership/meta.ts'
import type { Departure, DirectEvidence, Heartbeats } from '../../ports/index.ts'
import { FakeClock } from '../system/fake-clock.ts'
import { FakeLog } from '../system/fake-log.ts'
import { startLifecycle } from './fake-speaker.ts'

export const TRUST_MS = 10_000
const RUNNING = { joining: false, interfaces: undefined }

export class MembershipSetup {
  readonly clock = new FakeClock()
  readonly log = new FakeLog()
  readonly membership: CombinedMembership
  readonly lifecycle: Lifecycle
  /** Each status that the speaker has published, as the others decode it. */
  readonly gossip: GossipedStatus[] = []
  readonly calls: string[] = []
  readonly #events: string[] = []
  readonly #listed = new Map<string, ListedMember>()
  readonly #gone = new Map<string, Departure>()
  readonly #direct = new Map<string, DirectEvidence>()
  readonly #watchers = { memberlist: () => {}, heartbeats: () => {} }

  readonly heartbeats: Heartbeats = {
    ...this.#protocol('heartbeats'),
    evidence: () => new Map(this.#direct),
    setStatus: () => {},
  }

  constructor(options: Partial<CombinedOptions> = {}, discoveredOthers = 0) {
    const memberlist: Partial<MemberlistMembership> = {
      ...this.#protocol('memberlist'),
      joined: true,
      discoveredOthers,
      whenJoined: async () => {},
      subscribe: () => () => {},
      heartbeatsChanged: () => void this.calls.push('heartbeats changed'),
      ping: () => {},
      askToRefute: () => {},
      present: () => new Map(this.#listed),
      gone: () => new Map(this.#gone),
      speakers: () => new Map(this.gossip.at(-1)?.macs.map(mac => [mac, 'a'])),
      setStatus: status => void this.gossip.push(readMeta(writeMeta({ ...status, fast: true, heartbeats: true }))),
    }
    this.membership = new CombinedMembership({
      node: 'a',
      memberlist: memberlist as MemberlistMembership,
      heartbeats: this.heartbeats,
      trustMs: TRUST_MS,
      clock: this.clock,
      log: this.log,
      ...options,
    })
    this.membership.subscribe(({ kind, node }) => this.#events.push(`${kind} ${node}`))
    this.lifecycle = startLifecycle({ node: 'a', membership: this.membership, clock: this.clock })
    this.lifecycle.onAnnounceAgain(() => this.#events.push('announce'))
  }

  #protocol(name: 'memberlist' | 'heartbeats') {
    return {
      start: async () => {},
      stop: async () => void this.calls.push(`stop ${name}`),
      rejoin: () => void this.calls.push(`rejoin ${name}`),
      watch: (watcher: () => void) => {
        this.#watchers[name] = watcher
      },
    }
  }

  /** Starts among these nodes, a letter each. Forgets the events and calls of the start. */
  async start(nodes = 'abc'): Promise<this> {
    for (const node of nodes) this.list(node)
    await this.membership.start()
    this.eventsIn(10)
    this.membership.activate()
    this.gossip.length = 0
    this.log.lines.length = 0
    return this
  }

  list(node: string, change: Partial<ListedMember> = {}): void {
    this.#gone.delete(node)
    this.#listed.set(node, {
      ...RUNNING,
      address: `ip-${node}`,
      suspect: false,
      heartbeats: true,
      stable: false,
      ...change,
    })
    this.#watchers.memberlist()
  }

  drop(node: string, end: Departure | 'forgotten' = 'dead'): void {
    this.#listed.delete(node)
    if (end === 'forgotten') this.#gone.delete(node)
    else this.#gone.set(node, end)
    this.#watchers.memberlist()
  }

  hear(node: string, state: DirectEvidence['state'], change: Partial<DirectEvidence> = {}): void {
    const heardMs = this.clock.monotonic()
    this.#direct.set(node, { ...RUNNING, state, heardMs, doesNotHear: [], confirmedBy: [], ...change })
    this.#watchers.heartbeats()
  }

  /** Lets time pass. Returns what listeners were told since the last call. */
  eventsIn(ms: number): string[] {
    this.clock.advance(ms)
    return this.#events.splice(0)
  }

  get members(): string {
    return [...this.membership.members()].sort().join('')
  }
}
