import { Listeners } from '../../core/collections/listeners.ts'
import {
  type Clock,
  type DatagramSocket,
  type DirectEvidence,
  type Heartbeats,
  type Hmac,
  type Random,
  type SpeakerStatus,
  sleep,
  type Timer,
} from '../../ports/index.ts'
import { Endpoint, LEAVE_GAP_MS, LEAVES, type RefusedPacket } from '../../protocols/heartbeat/index.ts'

export interface SimulatedHeartbeatOptions {
  readonly node: string
  readonly open: () => Promise<DatagramSocket>
  /** Peers listen on this port too. */
  readonly port: number
  readonly clock: Clock
  readonly random: Random
  /** The own first; without any only discovered addresses are believed. */
  readonly hmacs: readonly Hmac[]
  readonly fastFailover?: boolean
  readonly detectionMs?: number
  /** Calls `found` with the addresses of the other speakers, until the result is called. */
  readonly follow: (found: (addresses: ReadonlySet<string>) => void) => () => void
  /** Sends an echo request. Default: no kernel replies. */
  readonly ping?: (to: string, replied: () => void) => void
  readonly refused?: (code: RefusedPacket) => void
}

/** What `adapters/linux/heartbeat/heartbeats.ts` and its thread do in a speaker, over any socket and clock. */
export class SimulatedHeartbeats implements Heartbeats {
  readonly #options: SimulatedHeartbeatOptions
  readonly #endpoint: Endpoint
  #socket: DatagramSocket | undefined
  #tick: Timer | undefined
  #tickMs = Number.NEGATIVE_INFINITY
  #unfollow = () => {}
  readonly #watchers = new Listeners()
  #seen = 0
  #evidence: { changes: number; nodes: ReadonlyMap<string, DirectEvidence> } = { changes: 0, nodes: new Map() }

  constructor(options: SimulatedHeartbeatOptions) {
    this.#options = options
    const { node, random, clock, hmacs, port, refused, ping, detectionMs, fastFailover = false } = options
    const boot = new DataView(random.bytes(8).buffer).getBigUint64(0) | 1n // never 0
    this.#endpoint = new Endpoint(
      {
        node,
        boot,
        hmacs,
        fastFailover,
        detectionMs,
        refused,
        sendEcho: to => ping?.(to, () => this.#endpoint.receiveEchoReply(to)),
        send: (data, to) => this.#socket?.send(data, to, port),
      },
      clock.monotonic(),
    )
  }

  async start(): Promise<void> {
    const { open, follow, clock } = this.#options
    this.#socket = await open()
    this.#socket.receive(({ data, from }) => {
      this.#endpoint.receive(data, from, clock.monotonic())
      this.#look()
    })
    this.#turn()
    this.#unfollow = follow(addresses => this.#endpoint.discover(addresses))
  }

  async stop(): Promise<void> {
    const socket = this.#socket
    if (socket === undefined) return
    this.#tick?.cancel()
    this.#tickMs = Number.NEGATIVE_INFINITY
    this.#unfollow()
    for (let said = 0; said < LEAVES; said++) {
      if (said > 0) await sleep(this.#options.clock, LEAVE_GAP_MS)
      this.#endpoint.leave()
    }
    this.#socket = undefined
    await socket.close()
  }

  /** Worked out where somebody asks: of a hundred speakers each hears news every millisecond. */
  evidence(): ReadonlyMap<string, DirectEvidence> {
    const { changes } = this.#endpoint
    if (changes !== this.#evidence.changes) this.#evidence = { changes, nodes: this.#endpoint.evidence() }
    return this.#evidence.nodes
  }

  watch(watcher: () => void): void {
    this.#watchers.add(watcher)
  }

  rejoin(): void {
    this.#endpoint.sendToAll()
  }

  setStatus(status: SpeakerStatus): void {
    this.#endpoint.setStatus(status)
    this.#look()
  }

  #turn(): void {
    const { clock } = this.#options
    this.#endpoint.tick(clock.monotonic())
    this.#look()
    this.#schedule()
  }

  #schedule(): void {
    const { clock } = this.#options
    this.#tick?.cancel()
    this.#tickMs = this.#endpoint.nextMs
    this.#tick = clock.after(Math.max(0, this.#tickMs - clock.monotonic()), () => this.#turn())
  }

  #look(): void {
    if (this.#endpoint.nextMs < this.#tickMs) this.#schedule()
    const { changes } = this.#endpoint
    if (changes === this.#seen) return
    this.#seen = changes
    this.#watchers.notify()
  }
}
