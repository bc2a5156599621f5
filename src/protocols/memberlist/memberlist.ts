import { type Address, addressBytes, formatAddress, parseAddress } from '../../core/ip/index.ts'
import type {
  Clock,
  DatagramSocket,
  Logger,
  MemberEvent,
  Random,
  Stream,
  StreamEvents,
  StreamPort,
} from '../../ports/index.ts'
import { Broadcasts } from './broadcasts.ts'
import type { MemberlistConfig, ProbeTiming } from './config.ts'
import { directReceivers } from './direct-receivers.ts'
import type { EnvelopeOptions, Keyring } from './envelope/index.ts'
import { PacketError } from './errors.ts'
import { Gossip } from './gossip.ts'
import { addressOf, isPresent, type Member, sameBytes } from './member.ts'
import { Members } from './members.ts'
import {
  encodeMessage,
  type IndirectPing,
  type Message,
  type Ping,
  type PushPull,
  type Source,
} from './message/index.ts'
import { Packets } from './packets.ts'
import { PeerKeys } from './peer-keys.ts'
import { Prober } from './prober.ts'
import { Streams } from './streams.ts'
import { incompatibility } from './versions.ts'

export interface MemberlistOptions {
  readonly name: string
  /** Where other nodes reach this one. */
  readonly address: Address
  readonly port: number
  readonly config: MemberlistConfig
  readonly clock: Clock
  readonly random: Random
  readonly log: Logger
  readonly socket: DatagramSocket
  readonly connect: StreamPort['connect']
  /** Application data that every node receives, at most 512 bytes. */
  readonly meta?: Uint8Array
  /** Whether a node's meta says that it uses the fast timing. */
  readonly isFast?: (meta: Uint8Array) => boolean
  /** Whether a node's meta says that it accepts the keyring's first key. Others get the key that they send with. */
  readonly acceptsFirstKey?: (meta: Uint8Array) => boolean
  readonly acceptsName?: (name: string) => boolean
  /**
   * Whether heartbeats arrive from the node. Such a node is neither suspected nor declared dead for missing answers.
   */
  readonly hasHeartbeat?: (name: string) => boolean
  /** Whether the helper is known to reach the target. Indirect probes prefer such helpers. */
  readonly canRelay?: (helper: string, target: string) => boolean
  /** Whether the first node reports that the heartbeats of the second do not arrive. */
  readonly misses?: (name: string, other: string) => boolean
  /** [DMin, DMax, DCur]: the versions of the application's own protocol. */
  readonly delegateVersions?: readonly [number, number, number]
  readonly event?: (event: MemberEvent) => void
  /** Called after each change of `members`, also for changes without an event, such as a suspicion. */
  readonly changed?: () => void
  /** Called for each packet or message that was refused. */
  readonly refused?: (code: string, from: string) => void
}

/** [PMin, PMax, PCur] */
const PROTOCOL = [1, 5, 2] as const
/** Printable ASCII, no longer than a DNS name. */
const PRINTABLE = /^[!-~]{1,253}$/

/** One node of a memberlist cluster. The caller owns its socket and clock. */
export class Memberlist {
  /** A change applies from the next packet on. */
  keyring: Keyring | undefined
  readonly prober: Prober
  readonly #options: MemberlistOptions
  readonly #members: Members
  readonly #packets: Packets
  readonly #streams: Streams
  readonly #gossip: Gossip
  readonly #broadcasts = new Broadcasts()
  readonly #isFast: (meta: Uint8Array) => boolean
  #meta: Uint8Array
  #stopped = false

  constructor(options: MemberlistOptions, keyring?: Keyring) {
    this.#options = options
    this.keyring = keyring
    this.#meta = options.meta ?? new Uint8Array()
    this.#isFast = options.isFast ?? (() => false)
    const { name, config, hasHeartbeat = () => false } = options
    const timingOf = (member: Member) => this.#timingOf(member)
    this.#members = new Members({
      ...options,
      timingOf,
      hasHeartbeat,
      acceptsName: options.acceptsName ?? (text => PRINTABLE.test(text)),
      broadcast: (subject, message, finished) => {
        this.#broadcasts.add(subject, encodeMessage(message), finished)
        this.#gossip.updatesQueued()
        if (subject !== name) this.#passOn(message)
      },
      event: (kind, { name: node, address }) => options.event?.({ kind, node, address: formatAddress(address) }),
    })
    const keys = new PeerKeys({
      keyring: () => this.keyring,
      members: this.#members,
      acceptsFirstKey: options.acceptsFirstKey ?? (() => false),
    })
    this.#packets = new Packets({
      ...options,
      keys,
      broadcasts: this.#broadcasts,
      size: () => this.#members.size,
      envelope: () => this.#envelope,
      handle: (message, from, fromPort) => this.#handle(message, from, fromPort),
    })
    this.prober = new Prober({
      ...options,
      timingOf,
      hasHeartbeat,
      members: this.#members,
      source: this.#source,
      send: (to, messages) => this.#packets.send(to, messages),
      pingStream: ({ address, port: to }, ping, within, done) => this.#streams.ping(address, to, ping, within, done),
    })
    this.#streams = new Streams({
      ...options,
      keys,
      source: options.address,
      timeoutMs: config.tcpTimeoutMs,
      envelope: () => this.#envelope,
      state: join => ({ kind: 'pushPull', join, nodes: this.#members.state() }),
      merge: remote => this.#merge(remote),
      isForMe: ({ node }) => node === '' || node === name,
    })
    this.#gossip = new Gossip({
      ...options,
      members: this.#members,
      hasUpdates: () => this.#broadcasts.size > 0,
      sendUpdates: to => this.#packets.sendUpdates(to),
      pushPull: peer => this.#streams.pushPull(peer.address, peer.port, false, config.tcpTimeoutMs),
    })
  }

  /** Starts as a cluster of one node. */
  start(): void {
    this.#announce()
    this.#packets.start()
    this.prober.start()
    this.#gossip.start()
  }

  /** Exchanges the full state with the node at this address. Rejects if that fails. */
  join(address: Address, port: number, withinMs = this.#options.config.tcpTimeoutMs): Promise<void> {
    return this.#streams.pushPull(address, port, true, withinMs)
  }

  /** Serves a TCP connection from another node. */
  accept(stream: Stream): StreamEvents | undefined {
    return this.#stopped ? undefined : this.#streams.accept(stream)
  }

  /**
   * Broadcasts that this node leaves. Resolves when that is done, or after `withinMs`. Until `shutdown` the node still
   * answers.
   */
  leave(withinMs: number): Promise<void> {
    const { clock } = this.#options
    return new Promise(resolve => {
      const hasPeers = this.members().some(({ name, state }) => state === 'alive' && name !== this.#options.name)
      const timer = clock.after(hasPeers ? withinMs : 0, resolve)
      this.#members.leave(() => {
        timer.cancel()
        resolve()
      })
    })
  }

  /** Stops sending and answering. The owner closes the socket. */
  shutdown(): void {
    this.#stopped = true
    this.#packets.stop()
    this.#gossip.stop()
    this.prober.stop()
    this.#streams.stop()
    this.#members.stop()
  }

  /** Alive and suspect nodes, this one included. */
  present(): Member[] {
    return this.#members.all().filter(isPresent)
  }

  /** All known nodes, including dead and left ones that are not forgotten yet. */
  members(): Member[] {
    return this.#members.all()
  }

  /** Changes whenever `members` does. */
  get version(): number {
    return this.#members.version
  }

  get health(): number {
    return this.#members.health
  }

  get refutedMs(): number {
    return this.#members.refutedMs
  }

  /** Tells a dead member that it counts as dead. If it runs, it refutes that, and is a member again. */
  askToRefute(node: string): void {
    const member = this.#members.get(node)
    if (member?.state !== 'dead') return
    this.#packets.sendAlone(member, { kind: 'dead', node, incarnation: member.incarnation, from: this.#options.name })
  }

  /** Broadcasts the new meta. */
  set meta(meta: Uint8Array) {
    if (sameBytes(meta, this.#meta)) return
    this.#meta = meta
    this.#announce()
  }

  /**
   * Sends the meta to all fast nodes if the heartbeats of one do not arrive, or do not carry the news. Gossip misses a
   * node now and then, which would keep the old meta until the next push/pull. If the path to that node is broken, the
   * others pass the meta on.
   */
  sendMetaDirectly(isInHeartbeats: boolean): void {
    const { name: node, incarnation, addr, port, meta, vsn, state } = this.#members.self
    const { isFast, hasHeartbeat } = this.#options
    const fast = this.present().filter(member => member.name !== node && isFast?.(member.meta))
    if (state !== 'alive' || (isInHeartbeats && fast.every(({ name }) => hasHeartbeat?.(name)))) return
    for (const member of fast)
      this.#packets.sendAlone(member, { kind: 'alive', node, incarnation, addr, port, meta, vsn })
  }

  #passOn(message: Message): void {
    const { misses } = this.#options
    if (misses === undefined) return
    for (const member of directReceivers(message, this.present(), misses)) this.#packets.sendAlone(member, message)
  }

  get #source(): Source {
    const { address, port, name } = this.#options
    return { sourceAddr: addressBytes(address), sourcePort: port, sourceNode: name }
  }

  get #envelope(): EnvelopeOptions {
    const { config, random } = this.#options
    return { compression: config.enableCompression, keyring: this.keyring, random }
  }

  #announce(): void {
    const { address, port, delegateVersions = [0, 0, 0] } = this.#options
    const vsn = Uint8Array.from([...PROTOCOL, ...delegateVersions])
    this.#members.announce({ addr: addressBytes(address), port, vsn, meta: this.#meta })
  }

  #timingOf({ meta }: Member): ProbeTiming {
    const { config } = this.#options
    return config.fast !== undefined && this.#isFast(meta) ? config.fast : config
  }

  #handle(message: Message, from: string, port: number): void {
    const { kind } = message
    if (kind === 'ping') this.#answerPing(message, from, port)
    else if (kind === 'indirectPing') this.#relayPing(message, from, port)
    else if (kind === 'ack') this.prober.ack(message.seqNo)
    else if (kind === 'nack') this.prober.nack(message.seqNo)
    else if (kind === 'alive') this.#members.alive(message)
    else if (kind === 'suspect') this.#members.suspect(message)
    else if (kind === 'dead') this.#members.dead(message)
    else if (kind !== 'user') throw new PacketError('UNKNOWN_TYPE', `${kind} in a packet`)
  }

  #relayPing(request: IndirectPing, from: string, port: number): void {
    const address = addressOf(request.target)
    const requester = returnPath(request, from, port)
    if (address === undefined || requester === undefined) return
    this.prober.relayPing(request, { address, port: request.port || this.#options.port }, requester)
  }

  #answerPing(ping: Ping, from: string, port: number): void {
    const { name, log } = this.#options
    if (ping.node !== '' && ping.node !== name) {
      log.warn({ msg: `memberlist: Got ping for unexpected node '${ping.node}'`, from })
      return
    }
    const to = returnPath(ping, from, port)
    if (to !== undefined) this.#packets.send(to, [{ kind: 'ack', seqNo: ping.seqNo }])
  }

  #merge(remote: PushPull): void {
    const reason = incompatibility([...this.#members.state(), ...remote.nodes])
    if (reason !== undefined) throw new Error(reason)
    this.#members.merge(remote.nodes)
  }
}

/** Where to send the answer: the address in the message, or else the packet's source. */
function returnPath(
  { sourceAddr, sourcePort }: Source,
  from: string,
  port: number,
): Pick<Member, 'address' | 'port'> | undefined {
  const given = sourceAddr && sourcePort ? addressOf(sourceAddr) : undefined
  if (given !== undefined) return { address: given, port: sourcePort! }
  const address = parseAddress(from)
  return address && { address, port }
}
