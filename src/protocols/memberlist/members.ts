import { formatAddress, sameAddress } from '../../core/ip/index.ts'
import type { Clock, Logger, MemberEvent } from '../../ports/index.ts'
import { healthAfter, type SuspicionBounds, suspicionBounds } from './arithmetic.ts'
import type { MemberlistConfig, ProbeTiming } from './config.ts'
import { addressOf, isGone, type Member, sameBytes, textOf } from './member.ts'
import type { Alive, Dead, Message, NodeState, Suspect } from './message/index.ts'
import { Suspicion } from './suspicion.ts'

export interface MembersOptions {
  /** This node's name. */
  readonly name: string
  readonly clock: Clock
  readonly log: Logger
  readonly config: MemberlistConfig
  /** Used for nodes that give port 0. */
  readonly port: number
  /** The timing of probes and suspicions for this member. */
  readonly timingOf: (member: Member) => ProbeTiming
  readonly acceptsName: (name: string) => boolean
  readonly hasHeartbeat: (name: string) => boolean
  readonly broadcast: (subject: string, message: Message, finished?: () => void) => void
  readonly event: (kind: MemberEvent['kind'], member: Member) => void
  /** Called after each change of a record, also for changes without an event, such as a suspicion. */
  readonly changed?: () => void
}

/** Further nodes are ignored. */
export const MAX_MEMBERS = 4096
const MAX_META = 512
/** From this awareness score on, several probes have failed without a sign of life from any helper. */
const DOUBTFUL_HEALTH = 2
const MAX_INCARNATION = 0xffffffff

/** The known nodes. Applies messages about them, and refutes wrong messages about this node. */
export class Members {
  readonly #options: MembersOptions
  readonly #records = new Map<string, Member>()
  #version = 0
  readonly #suspicions = new Map<string, Suspicion>()
  #incarnation = 0
  #leaving = false
  #health = 0
  #refutedMs = -Infinity

  constructor(options: MembersOptions) {
    this.#options = options
  }

  get size(): number {
    return this.#records.size
  }

  /** Changes whenever a record does. */
  get version(): number {
    return this.#version
  }

  /**
   * Lifeguard's awareness score: 0 is healthy. With each point this node waits one interval longer for answers to its
   * probes.
   */
  get health(): number {
    return this.#health
  }

  /** When this node last refuted that it is suspect or dead. Monotonic. */
  get refutedMs(): number {
    return this.#refutedMs
  }

  get self(): Member {
    return this.#records.get(this.#options.name)!
  }

  get(name: string): Member | undefined {
    return this.#records.get(name)
  }

  all(): Member[] {
    return [...this.#records.values()]
  }

  changeHealth(by: number): void {
    this.#health = healthAfter(this.#health, by, this.#options.config.awarenessMaxMultiplier)
  }

  /** Broadcasts that this node is alive, with these properties. */
  announce({ addr, port, meta, vsn }: Pick<Alive, 'addr' | 'port' | 'meta' | 'vsn'>): void {
    const { name } = this.#options
    const incarnation = ++this.#incarnation
    this.alive({ kind: 'alive', incarnation, node: name, addr, port, vsn, ...(meta && { meta }) }, true)
  }

  /** Broadcasts that this node leaves. `finished` is called after the last transmission. */
  leave(finished: () => void): void {
    const { name } = this.#options
    this.#leaving = true
    const incarnation = this.self.incarnation
    this.dead({ kind: 'dead', incarnation, node: name, from: name }, finished)
  }

  alive(message: Alive, own = false): void {
    const isSelf = message.node === this.#options.name
    if ((isSelf && this.#leaving) || !this.#isPlausible(message)) return
    const next = this.#memberFrom(message)
    const known = this.#records.get(message.node) ?? this.#newNode(next)
    if (known === undefined) return
    const moved = !hasSameAddress(known, next)
    // Unlike in Go's default, a dead node may move at once: one that has lost its address could not say that it leaves.
    if (moved && !isGone(known)) this.#logConflict(known, next)
    else if (isSelf ? next.incarnation < known.incarnation : next.incarnation <= known.incarnation && !moved) return
    else if (isSelf && !own) this.#refuteAlive(known, next)
    else this.#accept(known, next, message)
  }

  suspect(message: Suspect): void {
    const known = this.#records.get(message.node)
    if (known === undefined || this.#isOld(message, known)) return
    const running = this.#suspicions.get(message.node)
    if (running?.confirm(message.from)) this.#options.broadcast(message.node, message)
    if (running !== undefined || known.state !== 'alive') return
    if (message.node === this.#options.name) {
      this.#refute(message.incarnation, `Refuting a suspect message (from: ${message.from})`)
      return
    }
    this.#options.broadcast(message.node, message)
    this.#setState(known, 'suspect', message.incarnation)
    this.#startSuspicion(this.#records.get(message.node)!, message.from)
  }

  dead(message: Dead, finished?: () => void): void {
    const known = this.#records.get(message.node)
    if (known === undefined || this.#isOld(message, known)) return
    // The sender cannot reach the node, for example after a partition. Its heartbeats arrive here, so it can still
    // refute.
    if (message.node !== message.from && !isGone(known) && this.#options.hasHeartbeat(message.node)) {
      this.suspect({ ...message, kind: 'suspect' })
      return
    }
    this.#endSuspicion(message.node)
    if (isGone(known)) return
    if (message.node === this.#options.name && !this.#leaving) {
      this.#refute(message.incarnation, `Refuting a dead message (from: ${message.from})`)
      return
    }
    // If this node is the one that was cut off, its verdict would drop a healthy node everywhere when it returns.
    const isDoubtful = message.from === this.#options.name && !this.#leaving && this.#health >= DOUBTFUL_HEALTH
    this.#options.broadcast(message.node, isDoubtful ? { ...message, kind: 'suspect' } : message, finished)
    this.#setState(known, message.node === message.from ? 'left' : 'dead', message.incarnation)
    this.#emit('NodeLeave', message.node)
  }

  /** Applies the state of another node. Nodes that are dead there become suspects here, so that they can refute. */
  merge(remote: readonly NodeState[]): void {
    for (const { name, state, addr, port, incarnation, meta, vsn } of remote) {
      if (state === 'alive')
        this.alive({ kind: 'alive', incarnation, node: name, addr, port, vsn, ...(meta && { meta }) })
      else if (state === 'left') this.dead({ kind: 'dead', incarnation, node: name, from: name })
      else this.suspect({ kind: 'suspect', incarnation, node: name, from: this.#options.name })
    }
  }

  /** Forgets dead and left nodes that are no longer gossiped about. */
  reap(): void {
    const { clock, config } = this.#options
    const before = clock.monotonic() - config.gossipToTheDeadMs
    for (const [name, member] of this.#records)
      if (isGone(member) && member.sinceMs < before && name !== this.#options.name) this.#forget(name)
  }

  state(): NodeState[] {
    return this.all().map(({ name, addr, port, incarnation, meta, state, vsn }) => ({
      name,
      addr,
      port,
      incarnation,
      state,
      vsn,
      ...(meta.length > 0 ? { meta } : {}),
    }))
  }

  #store(member: Member): void {
    this.#version++
    this.#records.set(member.name, member)
    this.#options.changed?.()
  }

  #forget(name: string): void {
    this.#version++
    this.#records.delete(name)
    this.#options.changed?.()
  }

  stop(): void {
    for (const suspicion of this.#suspicions.values()) suspicion.cancel()
    this.#suspicions.clear()
  }

  #isPlausible({ node, addr, meta, vsn }: Alive): boolean {
    const [lowest = 0, highest = 0] = vsn
    if (!this.#options.acceptsName(node) || addressOf(addr) === undefined || (meta?.length ?? 0) > MAX_META)
      return false
    if (vsn.length === 0 || (vsn.length >= 6 && lowest > 0 && highest > 0 && lowest <= highest)) return true
    const wrong = `protocol version(s) are wrong: [${vsn.join(' ')}]`
    this.#options.log.warn({ msg: `memberlist: Ignoring an alive message for '${node}' because ${wrong}` })
    return false
  }

  #memberFrom({ node: name, addr, port, incarnation, meta = EMPTY, vsn }: Alive): Member {
    const where = { address: addressOf(addr)!, addr, port: port || this.#options.port }
    return { name, ...where, incarnation, meta, vsn, state: 'alive', sinceMs: this.#options.clock.monotonic() }
  }

  /** A new node starts as dead, so that the message makes it join. Returns undefined if the table is full. */
  #newNode(next: Member): Member | undefined {
    if (this.#records.size < MAX_MEMBERS) return { ...next, incarnation: 0, state: 'dead' }
    this.#options.log.warn({ msg: `memberlist: Too many nodes, ignoring ${next.name}` })
    return undefined
  }

  #logConflict(known: Member, next: Member): void {
    const endpoints = `Mine: ${endpointOf(known)} Theirs: ${endpointOf(next)} Old state: ${known.state}`
    this.#options.log.error({
      msg: `memberlist: Conflicting address for ${known.name}. ${endpoints}`,
      error: 'name in use',
    })
  }

  /** Another node repeats what this node said before a restart, or never said. */
  #refuteAlive(known: Member, next: Member): void {
    const same = sameBytes(next.meta, known.meta) && sameBytes(next.vsn, known.vsn)
    if (next.incarnation === known.incarnation && same) return
    this.#refute(next.incarnation, `Refuting an alive message for '${next.name}' (${endpointOf(next)})`)
  }

  #accept(known: Member, next: Member, message: Alive): void {
    this.#endSuspicion(next.name)
    this.#options.broadcast(next.name, message)
    const addr = hasSameAddress(known, next) ? known.addr : next.addr
    const sinceMs = known.state === 'alive' ? known.sinceMs : next.sinceMs
    const vsn = next.vsn.length === 0 ? known.vsn : next.vsn
    this.#store({ ...next, addr, vsn, sinceMs })
    if (isGone(known)) this.#emit('NodeJoin', next.name)
    else if (!sameBytes(known.meta, next.meta)) this.#emit('NodeUpdate', next.name)
  }

  #setState(member: Member, state: Member['state'], incarnation: number): void {
    const sinceMs = this.#options.clock.monotonic()
    this.#store({ ...member, state, incarnation, sinceMs })
  }

  #startSuspicion(member: Member, from: string): void {
    const { clock, name: self, hasHeartbeat } = this.#options
    const suspectSinceMs = member.sinceMs
    const fire = (confirmations: number) => {
      const current = this.#records.get(member.name)
      if (current?.state !== 'suspect' || current.sinceMs !== suspectSinceMs) return
      // Its heartbeats arrive, so it can still refute.
      if (hasHeartbeat(member.name)) return this.#startSuspicion(current, from)
      this.#options.log.info({
        msg:
          `memberlist: Marking ${member.name} as failed, ` +
          `suspect timeout reached (${confirmations} peer confirmations)`,
      })
      this.dead({ kind: 'dead', incarnation: current.incarnation, node: member.name, from: self })
    }
    this.#suspicions.set(member.name, new Suspicion(clock, this.#boundsFor(member), from, fire))
  }

  #boundsFor(member: Member): SuspicionBounds {
    const { config, timingOf } = this.#options
    return suspicionBounds(timingOf(member), config.suspicionMaxTimeoutMult, this.#records.size)
  }

  #endSuspicion(name: string): void {
    this.#suspicions.get(name)?.cancel()
    this.#suspicions.delete(name)
  }

  /**
   * Whether the accusation was refuted before. If it accuses this node, the refutation was lost, and is sent again:
   * otherwise the suspicion would end with this node declared dead.
   */
  #isOld({ node, incarnation }: Suspect | Dead, known: Member): boolean {
    if (incarnation >= known.incarnation) return false
    if (node === this.#options.name && !this.#leaving) this.#broadcastAlive()
    return true
  }

  #refute(accused: number, msg: string): void {
    this.#options.log.warn({ msg: `memberlist: ${msg}` })
    this.#incarnation = Math.min(Math.max(this.#incarnation + 1, accused + 1), MAX_INCARNATION)
    this.#refutedMs = this.#options.clock.monotonic()
    this.changeHealth(1)
    this.#store({ ...this.self, incarnation: this.#incarnation })
    this.#broadcastAlive()
  }

  #broadcastAlive(): void {
    const { name: node, addr, port, meta, vsn, incarnation } = this.self
    this.#options.broadcast(node, {
      kind: 'alive',
      node,
      addr,
      port,
      vsn,
      incarnation,
      ...(meta.length > 0 && { meta }),
    })
  }

  #emit(kind: MemberEvent['kind'], name: string): void {
    const member = this.#records.get(name)!
    const what = { NodeJoin: 'joined', NodeLeave: 'left or died', NodeUpdate: 'changed' }[kind]
    this.#options.log.debug({ msg: `memberlist: ${textOf(member)} ${what}` })
    this.#options.event(kind, member)
  }
}

const EMPTY = new Uint8Array()

const endpointOf = ({ address, port }: Member) => `${formatAddress(address)}:${port}`

function hasSameAddress(left: Member, { address, port }: Member): boolean {
  return sameAddress(left.address, address) && left.port === port
}
