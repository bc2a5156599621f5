/** Runs the heartbeats in the layer 2 thread, so that the main thread never delays a packet. */
import { writeSync } from 'node:fs'
import { receiveMessageOnPort } from 'node:worker_threads'
import { parseAddress } from '../../../core/ip/index.ts'
import type { DirectEvidence } from '../../../ports/index.ts'
import { Endpoint, EvidenceFeed, LEAVE_GAP_MS, LEAVES, speakersBy } from '../../../protocols/heartbeat/index.ts'
import type { Speakers } from '../../../protocols/quiet-takeover/index.ts'
import { hmacSha256 } from '../../system/hmac.ts'
import { systemRandom } from '../../system/random.ts'
import { exitNow, MSG_DONTWAIT, read, sendto } from '../ffi.ts'
import type { CoScheduledTask } from '../layer2/co-scheduled-task.ts'
import { socketAddress, UdpReader } from '../sockets/udp-message.ts'
import { EchoSocket } from './echo-socket.ts'
import { isInspected } from './inspector.ts'
import type { FromHeartbeats, HeartbeatSetup, OpenOptions, RefusedHeartbeats, ToHeartbeats } from './messages.ts'
import { mainThreadWaitedMs, PULSE_MS, Watchdog } from './watchdog.ts'

/** Most packets read before the thread handles requests again. */
const MAX_READS = 32
/** A thread that is this late finds several packets of each peer, and reads up to so many at once. */
const BACKLOG = { lateMs: 150, reads: 1024 }
const MAX_PACKET_BYTES = 1500
const REPORT_MS = 1000
const DESTINATIONS = 4096

interface Open {
  readonly options: OpenOptions
  readonly endpoint: Endpoint
  readonly feed: EvidenceFeed
  readonly reader: UdpReader
  readonly echo: EchoSocket
}

export class HeartbeatThread implements CoScheduledTask {
  readonly speakers: Speakers = speakersBy(() => this.#evidence)
  readonly #setup: HeartbeatSetup
  readonly #watchdog: Watchdog
  readonly #wakeCount = new Uint8Array(8)
  readonly #destinations = new Map<string, Uint8Array>()
  readonly #refused = new Map<string, RefusedHeartbeats>()
  #open: Open | undefined
  #fds: readonly number[]
  #changes = 0
  #evidence: ReadonlyMap<string, DirectEvidence> = new Map()
  #nextReportMs = 0
  #leaves = 0
  #nextLeaveMs = Number.POSITIVE_INFINITY

  constructor(setup: HeartbeatSetup) {
    this.#setup = setup
    this.#fds = [setup.wakeFd]
    this.#watchdog = new Watchdog(() => Atomics.load(setup.pulse, 0), isInspected, mainThreadWaitedMs, PULSE_MS)
  }

  get fds(): readonly number[] {
    return this.#fds
  }

  get nextMs(): number {
    if (this.#open === undefined) return this.#nextLeaveMs
    return Math.min(this.#open.endpoint.nextMs, this.#open.feed.nextMs, this.#nextLeaveMs)
  }

  get speakerChanges(): number {
    return this.#changes
  }

  turn(nowMs: number, isReady: (place: number) => boolean): void {
    if (isReady(1)) this.#receive(nowMs)
    if (isReady(0)) this.#readMessage(nowMs)
    if (this.#open === undefined) return
    if (nowMs >= this.#open.endpoint.nextMs) this.#tick(this.#open, nowMs)
    if (nowMs >= this.#nextLeaveMs) this.#leave(nowMs)
    this.#report(nowMs)
    if (this.#watchdog.isDead(nowMs)) this.#end()
  }

  close(): void {
    this.#open?.echo.close()
    this.#setup.port.close()
  }

  /** Echo replies wake nobody: they matter only when a tick judges a silence. */
  #tick({ endpoint, echo }: Open, nowMs: number): void {
    if (endpoint.expectsEchoReplies) echo.receive(from => endpoint.receiveEchoReply(from))
    endpoint.tick(nowMs)
    if (!endpoint.expectsEchoReplies) echo.close()
  }

  #receive(nowMs: number): void {
    if (this.#open === undefined) return
    const { options, endpoint, reader } = this.#open
    // A packet has the whole state of its sender. Checking and answering older ones would keep a starved thread late.
    const latest = nowMs - endpoint.nextMs > BACKLOG.lateMs ? new Map<string, Uint8Array>() : undefined
    for (let left = latest ? BACKLOG.reads : MAX_READS; left > 0; left--) {
      const bytes = reader.read(options.fd)
      if (bytes === undefined) break
      if (latest) latest.set(reader.sourceText, new Uint8Array(bytes))
      else endpoint.receive(bytes, reader.sourceText, nowMs)
    }
    if (latest) for (const [from, bytes] of latest) endpoint.receive(bytes, from, nowMs)
  }

  /** Reads one message. The eventfd stays readable while there are more. */
  #readMessage(nowMs: number): void {
    read(this.#setup.wakeFd, this.#wakeCount, this.#wakeCount.length)
    const received = receiveMessageOnPort(this.#setup.port) as { message: ToHeartbeats } | undefined
    if (received !== undefined) this.#handle(received.message, nowMs)
  }

  #handle(message: ToHeartbeats, nowMs: number): void {
    if (message.kind === 'open') this.#start(message.options, nowMs)
    const endpoint = this.#open?.endpoint
    if (endpoint === undefined) return
    if (message.kind === 'peers') endpoint.discover(new Set(message.addresses))
    else if (message.kind === 'keys') endpoint.hmacs = message.secrets.map(hmacSha256)
    else if (message.kind === 'status') endpoint.setStatus(message.status)
    else if (message.kind === 'sendToAll') endpoint.sendToAll()
    else if (message.kind === 'leave') this.#leave(nowMs)
  }

  #start(options: OpenOptions, nowMs: number): void {
    const boot = new DataView(systemRandom.bytes(8).buffer).getBigUint64(0) | 1n // never 0
    const echo = new EchoSocket(options.address)
    const endpoint = new Endpoint(
      {
        node: options.node,
        boot,
        hmacs: options.secrets.map(hmacSha256),
        fastFailover: options.fastFailover,
        detectionMs: options.detectionMs,
        send: (data, to) => this.#send(data, to),
        sendEcho: to => echo.send(parseAddress(to)!),
        refused: (code, from, detail) => this.#note({ code, from, detail, times: 1 }),
      },
      nowMs,
    )
    this.#open = {
      options,
      endpoint,
      feed: new EvidenceFeed(endpoint),
      reader: new UdpReader(options.address.family, MAX_PACKET_BYTES),
      echo,
    }
    this.#fds = [this.#setup.wakeFd, options.fd]
    endpoint.setStatus(options.status)
    endpoint.discover(new Set(options.addresses))
  }

  /**
   * Ignores errors of `sendto`. A packet that cannot be sent counts as lost, and the next one follows within an
   * interval. Errors would otherwise be reported many times a second for each peer while a link is down.
   */
  #send(data: Uint8Array, to: string): void {
    const destination = this.#destinations.get(to) ?? this.#destination(to)
    sendto(this.#open!.options.fd, data, data.length, MSG_DONTWAIT, destination, destination.length)
  }

  #destination(to: string): Uint8Array {
    const { address, port } = this.#open!.options
    if (this.#destinations.size >= DESTINATIONS) this.#destinations.clear()
    const destination = socketAddress(address.family, parseAddress(to), port)
    this.#destinations.set(to, destination)
    return destination
  }

  #leave(nowMs: number): void {
    if (this.#leaves === LEAVES) {
      this.#open?.echo.close()
      this.#open = undefined
      this.#fds = [this.#setup.wakeFd]
      this.#nextLeaveMs = Number.POSITIVE_INFINITY
      this.#post({ kind: 'left' })
      return
    }
    this.#leaves++
    this.#open?.endpoint.leave()
    this.#nextLeaveMs = nowMs + LEAVE_GAP_MS
  }

  #note({ code, from, detail }: RefusedHeartbeats): void {
    this.#refused.set(code, { code, from, detail, times: (this.#refused.get(code)?.times ?? 0) + 1 })
  }

  #report(nowMs: number): void {
    const changed = this.#open?.feed.take(nowMs)
    if (changed !== undefined) {
      this.#changes++
      this.#evidence = changed
      this.#post({ kind: 'evidence', evidence: changed })
    }
    if (this.#refused.size === 0 || nowMs < this.#nextReportMs) return
    this.#nextReportMs = nowMs + REPORT_MS
    this.#post({ kind: 'refused', refused: [...this.#refused.values()] })
    this.#refused.clear()
  }

  /** Ends the process, because a speaker with a blocked main thread must not go on answering. */
  #end(): void {
    for (let sent = 0; sent < LEAVES; sent++) this.#open?.endpoint.leave()
    const msg = 'the main thread is blocked, ending the speaker'
    writeSync(2, `${JSON.stringify({ level: 'error', op: 'watchdog', msg, ts: new Date().toISOString() })}\n`)
    exitNow(1)
  }

  #post(message: FromHeartbeats): void {
    this.#setup.port.postMessage(message)
  }
}
