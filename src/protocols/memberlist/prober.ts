import { formatAddress } from '../../core/ip/index.ts'
import type { Clock, Logger, Random, Timer } from '../../ports/index.ts'
import type { MemberlistConfig, ProbeTiming } from './config.ts'
import { deadline } from './deadline.ts'
import { isGone, type Member, MIN_VERSION, maxVersion } from './member.ts'
import type { Members } from './members.ts'
import type { IndirectPing, Message, Ping, Source } from './message/index.ts'
import { shuffled } from './sample.ts'

export interface ProberOptions {
  readonly clock: Clock
  readonly random: Random
  readonly log: Logger
  readonly config: MemberlistConfig
  readonly members: Members
  readonly timingOf: (member: Member) => ProbeTiming
  readonly hasHeartbeat: (name: string) => boolean
  readonly canRelay?: (helper: string, target: string) => boolean
  readonly source: Source
  /** Sends the messages in one packet, filled up with updates. */
  readonly send: (to: Endpoint, messages: readonly Message[]) => void
  /** Pings over TCP. The callback learns whether an answer came. */
  readonly pingStream: (member: Member, ping: Ping, withinMs: number, done: (answered: boolean) => void) => void
}

export interface FailedProbe {
  readonly node: string
  /** Only UDP is lost. */
  readonly answersByTcp: boolean
}

interface Pending {
  readonly ack: () => void
  readonly nack: () => void
}

/** Most unanswered pings, including those sent for other nodes. */
const MAX_PENDING = 4096
/** A helper sends its nack after this share of the probe timeout, so that it arrives in time. */
const NACK_SHARE = 0.8
/** The probe interval while heartbeats arrive from every node, because a failed probe has no effect then. */
const CALM_MS = 5000
/**
 * The interval from the second such probe on, unless probes have a health score to restore or a dead node to forget.
 */
const IDLE_MS = 30_000

type Endpoint = Pick<Member, 'address' | 'port'>

/** Probes one node after the other, as SWIM does. */
export class Prober {
  readonly #options: ProberOptions
  readonly #pending = new Map<number, Pending>()
  readonly #timers = new Set<Timer>()
  readonly #failed = new Map<string, FailedProbe>()
  #order: string[] = []
  #lastSeqNo = 0
  #busy = false
  #tickMissed = false
  #next: Timer | undefined
  #isCalm = false
  #stopped = false

  constructor(options: ProberOptions) {
    this.#options = options
  }

  start(): void {
    this.#scheduleTick()
  }

  /**
   * Call it when `hasHeartbeat` may return something else. Once the heartbeats of a node are missing, probes go on at
   * once.
   */
  heartbeatsChanged(): void {
    if (!this.#isCalm || this.#allHaveHeartbeats()) return
    this.#next?.cancel()
    this.#scheduleTick()
    this.#tick()
  }

  stop(): void {
    this.#stopped = true
    this.#next?.cancel()
    for (const timer of this.#timers) timer.cancel()
    this.#timers.clear()
    this.#pending.clear()
  }

  /** The members whose last probe got no answer by UDP, and whose heartbeats do not arrive. */
  failedProbes(): FailedProbe[] {
    return [...this.#failed.values()].filter(({ node }) => !this.#options.hasHeartbeat(node))
  }

  ack(sequence: number): void {
    const pending = this.#pending.get(sequence)
    this.#pending.delete(sequence)
    pending?.ack()
  }

  nack(sequence: number): void {
    this.#pending.get(sequence)?.nack()
  }

  /**
   * Pings a node directly and through those that seem to reach it, and then by TCP. Unlike a probe, this has no effect
   * if it fails.
   */
  ping(name: string, onAnswer: () => void): void {
    const { members, timingOf, source, send } = this.#options
    const target = members.get(name)
    if (target === undefined || this.#pending.size >= MAX_PENDING) return
    const { probeIntervalMs, probeTimeoutMs } = timingOf(target)
    const seqNo = this.#nextSeqNo()
    const ping: Ping = { kind: 'ping', seqNo, node: name, ...source }
    this.#pending.set(seqNo, { ack: onAnswer, nack: () => {} })
    this.#after(probeIntervalMs, () => this.#pending.delete(seqNo))
    this.#after(probeTimeoutMs, () => {
      if (this.#pending.has(seqNo))
        this.#pingByTcp(target, ping, probeIntervalMs - probeTimeoutMs, () => this.ack(seqNo))
    })
    send(target, [ping])
    this.#askToPing(this.#helpersFor(target).relays, target, seqNo)
  }

  /** Pings the target for a node that gets no answer from it, and passes the answer on. */
  relayPing(request: IndirectPing, target: Endpoint, requester: Endpoint): void {
    if (this.#pending.size >= MAX_PENDING) return
    const { source, send, members, config, timingOf } = this.#options
    const { seqNo, node } = request
    const member = members.get(node)
    const { probeTimeoutMs } = member ? timingOf(member) : config
    const ownSeqNo = this.#nextSeqNo()
    const finish = (): void => {
      this.#pending.delete(ownSeqNo)
      nackTimer.cancel()
    }
    const nackTimer = this.#after(probeTimeoutMs * NACK_SHARE, () => {
      if (request.nack) send(requester, [{ kind: 'nack', seqNo }])
    })
    const end = this.#after(probeTimeoutMs, finish)
    const ack = () => {
      end.cancel()
      finish()
      send(requester, [{ kind: 'ack', seqNo }])
    }
    this.#pending.set(ownSeqNo, { ack, nack: () => {} })
    send(target, [{ kind: 'ping', seqNo: ownSeqNo, node, ...source }])
  }

  #allHaveHeartbeats(): boolean {
    const { members, hasHeartbeat } = this.#options
    const others = members.all().filter(member => !isGone(member) && member !== members.self)
    return others.length > 0 && others.every(({ name, state }) => state === 'alive' && hasHeartbeat(name))
  }

  #scheduleTick(): void {
    const { clock, config, members } = this.#options
    const calmMs = this.#isCalm && members.health === 0 && !members.all().some(isGone) ? IDLE_MS : CALM_MS
    const usualMs = config.fast?.probeIntervalMs ?? config.probeIntervalMs
    this.#isCalm = this.#allHaveHeartbeats()
    this.#next = clock.after(this.#isCalm ? Math.max(calmMs, usualMs) : usualMs, () => {
      this.#scheduleTick()
      this.#tick()
    })
  }

  #tick(): void {
    if (this.#busy) {
      this.#tickMissed = true
      return
    }
    const target = this.#nextTarget()
    if (target !== undefined) this.#probe(target)
  }

  /**
   * The next node of a shuffled list. After the last one, old dead nodes are forgotten and the list is shuffled again.
   */
  #nextTarget(): Member | undefined {
    const { members, random } = this.#options
    for (let round = 0; round < 2; round++) {
      for (;;) {
        const name = this.#order.pop()
        if (name === undefined) break
        const member = members.get(name)
        if (member !== undefined && !isGone(member) && member !== members.self) return member
      }
      members.reap()
      for (const name of this.#failed.keys()) if (members.get(name) === undefined) this.#failed.delete(name)
      this.#order = shuffled(members.all(), random).map(({ name }) => name)
    }
    return undefined
  }

  #probe(target: Member): void {
    const { members, timingOf, source, send, log } = this.#options
    const { probeIntervalMs, probeTimeoutMs } = timingOf(target)
    const intervalMs = probeIntervalMs * (members.health + 1)
    const ping: Ping = { kind: 'ping', seqNo: this.#nextSeqNo(), node: target.name, ...source }
    let nacksExpected = 0
    let nacks = 0
    let answeredOverTcp = false
    const indirect = this.#after(probeTimeoutMs, () => {
      log.debug({ msg: `memberlist: Failed UDP ping: ${target.name} (timeout reached)` })
      const remainingMs = intervalMs - probeTimeoutMs
      nacksExpected = this.#probeIndirectly(target, ping, remainingMs)
      this.#pingByTcp(target, ping, remainingMs, () => {
        answeredOverTcp = true
      })
    })
    const end = this.#after(intervalMs, () => {
      this.#failed.set(target.name, { node: target.name, answersByTcp: answeredOverTcp })
      if (answeredOverTcp) this.#logTcpOnly(target)
      else this.#probeFailed(target, nacks, nacksExpected)
      finish()
    })
    const finish = (): void => {
      this.#pending.delete(ping.seqNo)
      for (const timer of [indirect, end]) timer.cancel()
      this.#probeFinished()
    }
    const ack = () => {
      this.#failed.delete(target.name)
      members.changeHealth(-1)
      finish()
    }
    this.#busy = true
    this.#pending.set(ping.seqNo, { ack, nack: () => nacks++ })
    const { name: node, incarnation } = target
    const accusation: Message = { kind: 'suspect', incarnation, node, from: members.self.name }
    // A suspect learns of the suspicion at once, so that it can refute.
    send(target, target.state === 'suspect' ? [ping, accusation] : [ping])
  }

  #pingByTcp(target: Member, ping: Ping, withinMs: number, onAnswer: () => void): void {
    const { config, pingStream } = this.#options
    if (maxVersion(target) < MIN_VERSION.tcpPing || config.disableTcpPings) return
    pingStream(target, ping, withinMs, answered => {
      if (answered) onAnswer()
    })
  }

  #probeFinished(): void {
    this.#busy = false
    if (!this.#tickMissed || this.#stopped) return
    this.#tickMissed = false
    this.#after(0, () => {
      if (!this.#busy) this.#tick()
    })
  }

  /** Asks other nodes to ping the target. Returns how many of them can send a nack in time. */
  #probeIndirectly(target: Member, { seqNo }: Ping, remainingMs: number): number {
    const { candidates, relays } = this.#helpersFor(target)
    // With random helpers alone, a node that only one other reaches would die and return again and again.
    const helpers = this.#askToPing([...new Set([...relays, ...candidates])], target, seqNo)
    return helpers.filter(helper => maxVersion(helper) >= MIN_VERSION.nack && this.#nackDelayMs(helper) < remainingMs)
      .length
  }

  /** The other live nodes in random order, and those of them that seem to reach the target. */
  #helpersFor(target: Member): { candidates: Member[]; relays: Member[] } {
    const { members, random, canRelay = () => false } = this.#options
    const others = members.all().filter(member => member.state === 'alive' && member !== members.self)
    const candidates = shuffled(
      others.filter(({ name }) => name !== target.name),
      random,
    )
    return { candidates, relays: candidates.filter(({ name }) => canRelay(name, target.name)) }
  }

  /** Asks the first few candidates, and returns them. */
  #askToPing(candidates: readonly Member[], target: Member, seqNo: number): Member[] {
    const { config, source, send } = this.#options
    const helpers = candidates.slice(0, config.indirectChecks)
    for (const helper of helpers) {
      const nack = maxVersion(helper) >= MIN_VERSION.nack
      const where = { target: target.addr, port: target.port, node: target.name }
      send(helper, [{ kind: 'indirectPing', seqNo, ...where, nack, ...source }])
    }
    return helpers
  }

  /**
   * A Go peer sends its nack after the whole timeout. With the default timing that is too late, so its nack is not
   * expected.
   */
  #nackDelayMs(helper: Member): number {
    const { config, timingOf } = this.#options
    const { probeTimeoutMs } = timingOf(helper)
    return config.fast !== undefined && probeTimeoutMs === config.fast.probeTimeoutMs
      ? probeTimeoutMs * NACK_SHARE
      : config.probeTimeoutMs
  }

  #logTcpOnly({ name }: Member): void {
    const text = `Was able to connect to ${name} over TCP but UDP probes failed, network may be misconfigured`
    this.#options.log.warn({ msg: `memberlist: ${text}`, error: 'no answer by UDP' })
  }

  #probeFailed({ name, incarnation, address }: Member, nacks: number, nacksExpected: number): void {
    const { members, log, hasHeartbeat } = this.#options
    if (hasHeartbeat(name)) {
      log.debug({ msg: `memberlist: ${name} does not answer probes, but its heartbeats arrive` })
      return
    }
    members.changeHealth(nacksExpected > 0 ? Math.max(0, nacksExpected - nacks) : 1)
    log.info({ msg: `memberlist: Suspect ${name} has failed, no acks received`, address: formatAddress(address) })
    members.suspect({ kind: 'suspect', incarnation, node: name, from: members.self.name })
  }

  #nextSeqNo(): number {
    this.#lastSeqNo = (this.#lastSeqNo + 1) >>> 0
    return this.#lastSeqNo
  }

  #after(ms: number, callback: () => void): Timer {
    const timer = deadline(this.#options.clock, ms, () => {
      this.#timers.delete(timer)
      callback()
    })
    this.#timers.add(timer)
    const cancel = () => {
      this.#timers.delete(timer)
      timer.cancel()
    }
    return { cancel }
  }
}
