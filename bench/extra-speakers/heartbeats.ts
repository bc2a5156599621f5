import { hmacSha256 } from '../../src/adapters/system/hmac.ts'
import { openUdp } from '../../src/adapters/system/udp.ts'
import {
  DEFAULT_TIMING,
  decodeHeartbeat,
  encodeHeartbeat,
  ringChecksum,
  ringIntervalMs,
  ringJitterMs,
  ringOf,
} from '../../src/protocols/heartbeat/index.ts'
import type { Speaker } from './index.ts'

export const STATUS = { joining: false, interfaces: ['eth0'] }
const PORT = 7947
const RING_MS = ringIntervalMs(DEFAULT_TIMING)

type Send = (to: string, intervalMs: number) => void

/**
 * Each simulated speaker answers each packet of the mesh, so a real one receives as many as in a real mesh. Their names
 * sort before the real ones, so only the last of them sends packets in the ring.
 */
export class SimulatedHeartbeats {
  readonly #real: readonly Speaker[]
  readonly #hmac: ReturnType<typeof hmacSha256>
  readonly #senders = new Map<string, Send>()
  /** By the addresses of the real speakers that run. */
  readonly #boots = new Map<string, bigint>()
  #last = ''
  #ring = ringOf('', [])
  #successor: string | undefined

  constructor(real: readonly Speaker[], secret: Uint8Array) {
    this.#real = real
    this.#hmac = hmacSha256(secret)
    setInterval(() => {
      if (this.#successor !== undefined) this.#senders.get(this.#last)?.(this.#successor, RING_MS)
    }, RING_MS - ringJitterMs(DEFAULT_TIMING))
  }

  async add({ name: node, address }: Speaker): Promise<void> {
    const socket = await openUdp({ address, port: PORT })
    const promisedMs = new Map<string, number>()
    let sequence = 0
    const send: Send = (to, intervalMs) => {
      const toSuccessor = node === this.#last && to === this.#successor
      const packet = {
        ...STATUS,
        node,
        boot: 1n,
        receiverBoot: this.#boots.get(to) ?? 0n,
        sequence: ++sequence,
        ring: ringChecksum(this.#ring, sequence),
        intervalMs: toSuccessor ? RING_MS : intervalMs,
        toSuccessor,
        leaving: false,
        respond: false,
        missing: [],
      }
      promisedMs.set(to, packet.intervalMs)
      socket.send(encodeHeartbeat(packet, this.#hmac), to, PORT)
    }
    socket.receive(({ data, from }) => {
      const { boot, leaving, respond, toSuccessor, intervalMs } = decodeHeartbeat(data, this.#hmac)
      this.#setBoot(from, leaving ? undefined : boot)
      if (!toSuccessor) send(from, intervalMs)
      else if (respond || promisedMs.get(from) !== 0) send(from, 0)
    })
    this.#senders.set(node, send)
    this.#buildRing()
  }

  #setBoot(address: string, boot: bigint | undefined): void {
    if (this.#boots.get(address) === boot) return
    if (boot === undefined) this.#boots.delete(address)
    else this.#boots.set(address, boot)
    this.#buildRing()
  }

  #buildRing(): void {
    const running = this.#real.filter(({ address }) => this.#boots.has(address))
    const others = [...this.#senders.keys()].sort()
    this.#last = others.pop()!
    this.#ring = ringOf(this.#last, [...others, ...running.map(({ name }) => name)])
    this.#successor = running[0]?.address
  }
}
