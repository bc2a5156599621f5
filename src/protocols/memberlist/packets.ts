import { formatAddress } from '../../core/ip/index.ts'
import type { Aead, Clock, Datagram, DatagramSocket, Logger } from '../../ports/index.ts'
import type { Broadcasts } from './broadcasts.ts'
import type { MemberlistConfig } from './config.ts'
import { type EnvelopeOptions, PART_OVERHEAD, packetBudget, unwrapPacket, wrapPacket } from './envelope/index.ts'
import { PacketError } from './errors.ts'
import { type Member, MIN_VERSION, maxVersion } from './member.ts'
import { decodeMessage, encodeMessage, type Message } from './message/index.ts'
import type { PeerKeys } from './peer-keys.ts'

export interface PacketsOptions {
  readonly socket: DatagramSocket
  readonly clock: Clock
  readonly log: Logger
  readonly config: Pick<MemberlistConfig, 'retransmitMult' | 'udpBufferSize'>
  readonly envelope: () => EnvelopeOptions
  readonly keys: PeerKeys
  readonly broadcasts: Broadcasts
  /** Number of known nodes. With more nodes each update is sent more often. */
  readonly size: () => number
  /** Handles one message. @throws PacketError if it may not arrive over UDP */
  readonly handle: (message: Message, from: string, port: number) => void
  /** Called for each packet or message that was refused. */
  readonly refused?: (code: string, from: string) => void
}

type Endpoint = Pick<Member, 'address' | 'port'>

const LOG_INTERVAL_MS = 10_000
/** A compound message counts its parts in one byte. */
const MAX_PARTS = 255

/** Memberlist over UDP: packets of messages, filled up with updates. */
export class Packets {
  readonly #options: PacketsOptions
  readonly #loggedAtMs = new Map<string, number>()
  #stopped = false

  constructor(options: PacketsOptions) {
    this.#options = options
  }

  start(): void {
    this.#options.socket.receive(datagram => this.#receive(datagram))
  }

  /** Ignores further packets. The owner closes the socket. */
  stop(): void {
    this.#stopped = true
  }

  send(to: Endpoint, messages: readonly Message[]): void {
    const own = messages.map(encodeMessage)
    const used = own.reduce((sum, { length }) => sum + length + PART_OVERHEAD, 0)
    this.#transmit(to, [...own, ...this.#updates(used, MAX_PARTS - own.length)], false)
  }

  /** Adds no updates, each of which is sent only a few times. */
  sendAlone(to: Endpoint, message: Message): void {
    this.#transmit(to, [encodeMessage(message)], false)
  }

  /** Sends a packet of updates. Returns false if there are none. */
  sendUpdates(to: Member): boolean {
    const updates = this.#updates(0, MAX_PARTS)
    if (updates.length > 0) this.#transmit(to, updates, maxVersion(to) >= MIN_VERSION.checksum)
    return updates.length > 0
  }

  #updates(used: number, parts: number): Uint8Array[] {
    const { config, envelope, broadcasts, size } = this.#options
    const budget = packetBudget(config.udpBufferSize, envelope()) - used
    return broadcasts.take(budget, config.retransmitMult, size(), parts)
  }

  #transmit({ address, port }: Endpoint, parts: readonly Uint8Array[], checksum: boolean): void {
    const { socket, envelope, keys } = this.#options
    // A peer drops a packet in the wrong key without an answer, so one whose key is not known gets a copy in each.
    const [first, ...others] = keys.candidates(address)
    for (const key of [first, ...others])
      socket.send(wrapPacket(parts, checksum, { ...envelope(), key }), formatAddress(address), port)
  }

  #receive({ data, from, port }: Datagram): void {
    if (this.#stopped) return
    const { envelope, keys } = this.#options
    const decrypted = (key: Aead) => keys.received(from, key)
    try {
      for (const bytes of unwrapPacket(data, { ...envelope(), decrypted })) this.#handle(bytes, from, port)
    } catch (error) {
      this.#refuse(error, from)
    }
  }

  /** A bad message does not affect the others in its packet. */
  #handle(bytes: Uint8Array, from: string, port: number): void {
    try {
      this.#options.handle(decodeMessage(bytes), from, port)
    } catch (error) {
      this.#refuse(error, from)
    }
  }

  /** Logs each kind of error at most once in ten seconds. */
  #refuse(error: unknown, from: string): void {
    if (!(error instanceof PacketError)) throw error
    const { clock, log, refused } = this.#options
    refused?.(error.code, from)
    const now = clock.monotonic()
    const last = this.#loggedAtMs.get(error.code)
    if (last !== undefined && now - last < LOG_INTERVAL_MS) return
    this.#loggedAtMs.set(error.code, now)
    const what = error.code === 'BAD_KEY' ? 'Decrypt packet failed' : 'failed to read packet'
    log.error({ msg: `memberlist: ${what}: ${error.message}`, code: error.code, error, from })
  }
}
