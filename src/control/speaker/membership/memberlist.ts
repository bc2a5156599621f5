import { Listeners } from '../../../core/collections/listeners.ts'
import { memoized } from '../../../core/collections/memoized.ts'
import { type Address, formatAddress, type Mac } from '../../../core/ip/index.ts'
import {
  type Clock,
  type DatagramSocket,
  type Departure,
  type DirectEvidence,
  type Logger,
  type MemberEvent,
  type Metrics,
  type Random,
  SPEAKER_METRICS,
  STARTING,
  type StreamPort,
  type Task,
} from '../../../ports/index.ts'
import {
  type FailedProbe,
  type Keyring,
  type Member,
  Memberlist,
  type MemberlistConfig,
} from '../../../protocols/memberlist/index.ts'
import { canRelay, hasHeartbeat, misses } from './direct-paths.ts'
import { followSpeakers, type Peers } from './discovery.ts'
import { Joiner } from './joiner.ts'
import { limited } from './limited.ts'
import { type GossipedStatus, readMeta, writeMeta } from './meta.ts'
import { RefusedPackets } from './refused.ts'

export interface MemberlistMembershipOptions {
  readonly node: string
  /** The local address, which the other speakers use too. */
  readonly address: Address
  /** UDP and TCP, the same on every node. */
  readonly port: number
  /** Opens the UDP socket. If that fails, `start` rejects. */
  readonly open: () => Promise<DatagramSocket>
  readonly streams: StreamPort
  readonly config: MemberlistConfig
  readonly clock: Clock
  readonly random: Random
  readonly log: Logger
  /** Absent if nothing is encrypted. */
  readonly keyring?: Keyring
  readonly peers: Peers
  /** For refused packets and failed joins. */
  readonly metrics?: Metrics
  /** Whether this speaker also sends heartbeats. */
  readonly heartbeats?: boolean
}

/** A node that is alive or suspect according to memberlist. */
export interface ListedMember extends Omit<GossipedStatus, 'macs'> {
  readonly address: string
  readonly suspect: boolean
  /** Its speaker uses the fast timing. */
  readonly fast?: boolean
  /** Its speaker sends heartbeats. */
  readonly heartbeats: boolean
}

const LEAVE_MS = 1000
/** A DNS subdomain name (RFC 1123), as node names are. */
const NODE_NAME = /^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$/

/** The speakers that memberlist knows. Speakers of this project and of upstream form one cluster. */
export class MemberlistMembership implements Task {
  readonly name = 'memberlist'
  readonly refused: RefusedPackets
  /** What heartbeats say about a node. */
  evidenceOf: (node: string) => DirectEvidence | undefined = () => undefined
  readonly #options: MemberlistMembershipOptions
  readonly #listeners = new Listeners<MemberEvent>()
  readonly #firstJoin = Promise.withResolvers<void>()
  #joined = false
  #status: GossipedStatus = { ...STARTING, stable: false, macs: [] }
  #watcher = () => {}
  #list: Memberlist | undefined
  #close: () => Promise<unknown> = async () => {}
  #joiner: Joiner | undefined
  #records: Records | undefined
  #unsubscribe = () => {}

  constructor(options: MemberlistMembershipOptions) {
    this.#options = options
    this.refused = new RefusedPackets('memberlist', options, from => this.#isSpeaker(from))
  }

  async start(): Promise<void> {
    const { peers, open, streams, address, port, clock, log, keyring, node, config, random } = this.#options
    if (keyring === undefined)
      log.warn({ op: 'startup', warning: 'no ml-secret-key set, memberlist traffic will not be encrypted' })
    const { refused } = this
    const tooMany = { code: 'RATE_LIMITED', detail: 'more packets than a peer sends', times: 1 }
    const refuse = (from: string) => refused.note({ ...tooMany, from })
    const knows = (from: string) => this.#isSpeaker(from)
    const socket = limited(await open(), { clock, knows, refuse })
    const listener = await streams
      .listen({ address, port }, stream => this.#list?.accept(stream))
      .catch(async error => {
        await socket.close()
        throw error
      })
    this.#close = () => Promise.all([socket.close(), listener.close()])
    const identity = { name: node, address, port, config, clock, random, socket, connect: streams.connect }
    const hooks = {
      log: log.with({ component: 'Memberlist' }),
      event: (event: MemberEvent) => this.#notify(event),
      changed: () => {
        this.#joiner?.membersChanged()
        this.#watcher()
      },
      refused: (code: string, from: string) => refused.count(code, from),
    }
    const rules = {
      isFast: (meta: Uint8Array) => readMeta(meta).fast,
      // Upstream's speakers have no meta, and only one key.
      acceptsFirstKey: (meta: Uint8Array) => meta.length > 0,
      acceptsName: (text: string) => NODE_NAME.test(text),
      hasHeartbeat: (name: string) => hasHeartbeat(this.evidenceOf(name)),
      canRelay: (helper: string, target: string) => canRelay(helper, target, this.evidenceOf),
      misses: (name: string, other: string) => misses(name, other, this.evidenceOf),
    }
    const list = new Memberlist({ ...identity, ...hooks, ...rules, meta: this.#meta }, keyring)
    this.#list = list
    list.start()
    const joiner = this.#composeJoiner(list)
    this.#joiner = joiner
    this.#unsubscribe = followSpeakers(peers, node, addresses => {
      joiner.discover(addresses)
      this.#watcher()
    })
  }

  #composeJoiner(list: Memberlist): Joiner {
    const { address: own, port, config, clock, random, log, metrics } = this.#options
    const failures = metrics?.counter(SPEAKER_METRICS.joinFailures)
    return new Joiner({
      own,
      clock,
      random,
      log,
      fast: config.fast !== undefined,
      timeoutMs: config.tcpTimeoutMs,
      present: () => this.#readRecords().addresses,
      join: (address, withinMs) => list.join(address, port, withinMs),
      joined: () => this.#setJoined(),
      failed: count => failures?.inc({}, count),
    })
  }

  /** Tells the others that this speaker leaves, then closes. */
  async stop(): Promise<void> {
    const { log } = this.#options
    const list = this.#list
    if (list === undefined) return
    this.#joiner?.stop()
    this.#unsubscribe()
    log.info({ op: 'shutdown', msg: 'leaving memberlist cluster' })
    await list.leave(LEAVE_MS)
    log.info({ op: 'shutdown', msg: 'left memberlist cluster' })
    this.#list = undefined
    list.shutdown()
    await this.#close()
    log.info({ op: 'shutdown', msg: 'memberlist shutdown' })
  }

  ready(): true | string {
    return this.#joined || 'waiting to join the other speakers'
  }

  /** Alive and suspect nodes, including those that cannot announce yet. The same object until something changes. */
  present(): ReadonlyMap<string, ListedMember> {
    return this.#readRecords().present
  }

  /** Nodes that left or died, until they are forgotten. */
  gone(): ReadonlyMap<string, Departure> {
    return this.#readRecords().gone
  }

  /** Lifeguard's health score: 0 is healthy, higher means that this node gets answers too late. */
  get health(): number {
    return this.#list?.health ?? 0
  }

  get refutedMs(): number | undefined {
    return this.#list?.refutedMs
  }

  failedProbes(): FailedProbe[] {
    return this.#list?.prober.failedProbes() ?? []
  }

  ping(node: string, onAnswer: () => void): void {
    this.#list?.prober.ping(node, onAnswer)
  }

  askToRefute(node: string): void {
    this.#list?.askToRefute(node)
  }

  get discoveredOthers(): number {
    return this.#joiner?.expectedOthers ?? 0
  }

  get joined(): boolean {
    return this.#joined
  }

  whenJoined(): Promise<void> {
    return this.#firstJoin.promise
  }

  subscribe(listener: (event: MemberEvent) => void): () => void {
    return this.#listeners.add(listener)
  }

  /**
   * The watcher is called after each change of `present`, `gone` or the discovered speakers, also for changes without
   * an event, such as a suspicion.
   */
  watch(watcher: () => void): void {
    this.#watcher = watcher
  }

  rejoin(isHeard = false): void {
    this.#joiner?.rejoin(isHeard)
  }

  /** Publishes the new status of this speaker. */
  setStatus(status: GossipedStatus): void {
    // Heartbeats carry no MACs. A speaker that lacks them takes this one for a stranger, and never yields to it.
    const hasNewMacs = this.#status.joining || this.#status.macs.join() !== status.macs.join()
    this.#status = status
    if (this.#list !== undefined) this.#list.meta = this.#meta
    if (!status.joining) this.#list?.sendMetaDirectly(!hasNewMacs)
  }

  /** Nodes by the MACs that their speakers answer with. A lost speaker is still known for a while. */
  speakers(): ReadonlyMap<Mac, string> {
    return this.#readRecords().speakers
  }

  /** Call it when `evidenceOf` may return something else. */
  heartbeatsChanged(): void {
    this.#list?.prober.heartbeatsChanged()
  }

  /** Applies from the next packet on. */
  set keyring(keyring: Keyring | undefined) {
    if (this.#list !== undefined) this.#list.keyring = keyring
  }

  get #meta(): Uint8Array {
    const { config, heartbeats = false } = this.#options
    return writeMeta({ ...this.#status, fast: config.fast !== undefined, heartbeats })
  }

  #isSpeaker(address: string): boolean {
    return this.#joiner?.expects(address) || this.#readRecords().addresses.has(address)
  }

  /** Cached until memberlist changes. */
  #readRecords(): Records {
    const list = this.#list
    if (list === undefined) return NO_RECORDS
    if (this.#records?.version !== list.version) this.#records = recordsOf(list)
    return this.#records
  }

  #setJoined(): void {
    this.#joined = true
    this.#firstJoin.resolve()
  }

  #notify(event: MemberEvent): void {
    const { node, address, kind } = event
    const fields = { 'node addr': address, 'node name': node, 'node event': kind }
    this.#options.log.info({ msg: 'node event - forcing sync', ...fields })
    this.#listeners.notify(event)
  }
}

/** Memberlist's members in the form that the rules need. */
interface Records {
  readonly version: number
  readonly present: ReadonlyMap<string, ListedMember>
  readonly gone: ReadonlyMap<string, Departure>
  /** Addresses of present nodes. */
  readonly addresses: ReadonlySet<string>
  /** Nodes by the MACs that they answer with. */
  readonly speakers: ReadonlyMap<Mac, string>
}

const NO_RECORDS: Records = {
  version: 0,
  present: new Map(),
  gone: new Map(),
  addresses: new Set(),
  speakers: new Map(),
}

const listedOf = memoized(({ address, state, meta }: Member): ListedMember => {
  const { macs: _macs, ...status } = readMeta(meta)
  return { ...status, address: formatAddress(address), suspect: state === 'suspect' }
})

function recordsOf(list: Memberlist): Records {
  const present = new Map<string, ListedMember>()
  const gone = new Map<string, Departure>()
  const speakers = new Map<Mac, string>()
  for (const member of list.members()) {
    const { name, state, meta } = member
    const isGone = state === 'left' || state === 'dead'
    // A machine that has got a new name has the MACs of a member that is gone.
    for (const mac of readMeta(meta).macs) if (!isGone || !speakers.has(mac)) speakers.set(mac, name)
    if (isGone) gone.set(name, state)
    else present.set(name, listedOf(member))
  }
  const addresses = new Set([...present.values()].map(({ address }) => address))
  return { version: list.version, present, gone, addresses, speakers }
}
