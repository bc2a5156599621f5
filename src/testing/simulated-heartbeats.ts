import { followSpeakers, type Peers } from '../control/speaker/membership/index.ts'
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
} from '../ports/index.ts'
import { Endpoint, type RefusedPacket } from '../protocols/heartbeat/index.ts'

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
  readonly peers: Peers
  readonly refused?: (code: RefusedPacket) => void
}

/** As `adapters/linux/heartbeat/thread.ts`. */
const LEAVES = 3
const LEAVE_GAP_MS = 20

/** What `adapters/linux/heartbeat/heartbeats.ts` and its thread do in a speaker, over any socket and clock. */
export class SimulatedHeartbeats implements Heartbeats {
  readonly #options: SimulatedHeartbeatOptions
  readonly #endpoint: Endpoint
  #socket: DatagramSocket | undefined
  #tick: Timer | undefined
  #tickMs = Number.NEGATIVE_INFINITY
  #unfollow = () => {}
  #watcher = () => {}
  #seen = 0
  #evidence: { changes: number; nodes: ReadonlyMap<string, DirectEvidence> } = { changes: 0, nodes: new Map() }

  constructor(options: SimulatedHeartbeatOptions) {
    this.#options = options
    const { node, random, clock, hmacs, port, refused, fastFailover = false } = options
    const boot = new DataView(random.bytes(8).buffer).getBigUint64(0) | 1n // never 0
    this.#endpoint = new Endpoint(
      {
        node,
        boot,
        hmacs,
        fastFailover,
        ...(refused && { refused }),
        send: (data, to) => this.#socket?.send(data, to, port),
      },
      clock.monotonic(),
    )
  }

  async start(): Promise<void> {
    const { open, peers, node, clock } = this.#options
    this.#socket = await open()
    this.#socket.receive(({ data, from }) => {
      this.#endpoint.receive(data, from, clock.monotonic())
      this.#look()
      if (this.#endpoint.nextMs < this.#tickMs) this.#schedule()
    })
    this.#turn()
    this.#unfollow = followSpeakers(peers, node, addresses => this.#endpoint.discover(addresses))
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
    this.#watcher = watcher
  }

  rejoin(): void {
    this.#endpoint.sendToAll()
  }

  setStatus(status: SpeakerStatus): void {
    this.#endpoint.setStatus(status)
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
    const { changes } = this.#endpoint
    if (changes === this.#seen) return
    this.#seen = changes
    this.#watcher()
  }
}
