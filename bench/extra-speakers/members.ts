import { systemClock as clock } from '../../src/adapters/system/clock.ts'
import { systemRandom as random } from '../../src/adapters/system/random.ts'
import { systemStreams } from '../../src/adapters/system/tcp.ts'
import { openUdp } from '../../src/adapters/system/udp.ts'
import { keyringOf } from '../../src/apps/speaker/memberlist-keys.ts'
import { addressBytes, parseAddress } from '../../src/core/ip/index.ts'
import { type DatagramSocket, silent } from '../../src/ports/index.ts'
import { type EnvelopeOptions, unwrapPacket, wrapPacket } from '../../src/protocols/memberlist/envelope/index.ts'
import { LAN } from '../../src/protocols/memberlist/index.ts'
import { type Alive, decodeMessage, encodeMessage, type Message } from '../../src/protocols/memberlist/message/index.ts'
import { Streams } from '../../src/protocols/memberlist/streams.ts'
import type { Setup, Speaker } from './index.ts'

const PORT = 7946
const VERSIONS = Uint8Array.of(1, 5, 2, 0, 0, 0)

/**
 * Memberlist with one table for all simulated speakers: a thousand tables of a thousand members would need the whole
 * machine. They answer probes and exchanges of the state, and refute suspicions. Each real speaker gets news once.
 */
export class SimulatedMembers {
  readonly #real: readonly Speaker[]
  readonly #envelope: EnvelopeOptions
  readonly #members = new Map<string, Alive>()
  readonly #relayed = new Set<string>()

  constructor({ real, isUpstream }: Setup, secret: Uint8Array) {
    const keyring = keyringOf([secret], LAN)!
    const keys = isUpstream ? keyring.keys.toReversed() : keyring.keys
    this.#real = real
    this.#envelope = { compression: false, keyring: { ...keyring, keys }, random }
  }

  async listen(): Promise<void> {
    const nodes = () =>
      [...this.#members.values()].map(alive => ({ ...alive, name: alive.node, state: 'alive' as const }))
    const streams = new Streams({
      clock,
      log: silent,
      envelope: () => this.#envelope,
      keys: { received: () => {}, candidates: () => [] },
      connect: systemStreams.connect,
      timeoutMs: LAN.tcpTimeoutMs,
      state: join => ({ kind: 'pushPull', join, nodes: nodes() }),
      merge: () => {},
      isForMe: () => true,
    })
    await systemStreams.listen({ address: parseAddress('0.0.0.0')!, port: PORT }, stream => streams.accept(stream))
  }

  async add({ name: node, address }: Speaker, meta: Uint8Array | undefined): Promise<void> {
    const socket = await openUdp({ address, port: PORT })
    socket.receive(({ data, from }) => {
      for (const bytes of unwrapPacket(data, this.#envelope)) this.#handle(socket, decodeMessage(bytes), from)
    })
    const addr = addressBytes(parseAddress(address)!)
    this.#announce(socket, { kind: 'alive', incarnation: 1, node, addr, port: PORT, meta, vsn: VERSIONS })
  }

  #handle(socket: DatagramSocket, message: Message, from: string): void {
    if (!('node' in message)) return
    const simulated = this.#members.get(message.node)
    if (message.kind === 'ping' || message.kind === 'indirectPing')
      this.#send(socket, { kind: simulated ? 'ack' : 'nack', seqNo: message.seqNo }, from)
    else if (simulated === undefined)
      this.#relay(socket, message, `${message.kind} ${message.node} ${message.incarnation}`)
    else if (message.kind !== 'alive' && message.incarnation >= simulated.incarnation)
      this.#announce(socket, { ...simulated, incarnation: message.incarnation + 1 })
  }

  #announce(socket: DatagramSocket, alive: Alive): void {
    this.#members.set(alive.node, alive)
    for (const { address } of this.#real) this.#send(socket, alive, address)
  }

  /** Gossip about a real speaker would hardly ever reach the other two by itself. */
  #relay(socket: DatagramSocket, message: Message, news: string): void {
    if (this.#relayed.has(news)) return
    this.#relayed.add(news)
    for (const { address } of this.#real) this.#send(socket, message, address)
  }

  #send(socket: DatagramSocket, message: Message, to: string): void {
    socket.send(wrapPacket([encodeMessage(message)], false, this.#envelope), to, PORT)
  }
}
