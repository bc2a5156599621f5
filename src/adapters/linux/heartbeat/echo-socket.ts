/** ICMP echo (RFC 792, RFC 4443 section 4) over a raw socket, which needs CAP_NET_RAW like the responder's sockets. */
import type { Address } from '../../../core/ip/index.ts'
import { internetChecksum } from '../../../protocols/bytes/index.ts'
import { systemRandom } from '../../system/random.ts'
import { AF_INET, AF_INET6, bind, close, MSG_DONTWAIT, SOCK_RAW, SystemError, sendto, socket } from '../ffi.ts'
import { socketAddress, UdpReader } from '../sockets/udp-message.ts'

const ICMP = {
  ipv4: { domain: AF_INET, protocol: 1, request: 8, reply: 0 },
  ipv6: { domain: AF_INET6, protocol: 58, request: 128, reply: 129 },
}
const LENGTH = 16
/** Identifier, sequence number and data follow. They are random, and tell our replies from other ones. */
const TOKEN = 4
const MAX_IPV4_HEADER = 60
const MAX_READS = 256

export class EchoSocket {
  readonly #source: Address
  readonly #request = Buffer.from(systemRandom.bytes(LENGTH))
  readonly #reader: UdpReader
  #fd: number | undefined

  constructor(source: Address) {
    this.#source = source
    this.#reader = new UdpReader(source.family, MAX_IPV4_HEADER + LENGTH)
    this.#request.set([ICMP[source.family].request, 0, 0, 0])
    // The kernel computes the checksum of ICMPv6 (RFC 3542 section 3.1).
    if (source.family === 'ipv4') this.#request.writeUInt16BE(internetChecksum(this.#request), 2)
  }

  /** Opens the socket if it is closed. A request that cannot be sent counts as lost. */
  send(to: Address): void {
    if (this.#fd === undefined) this.#open()
    if (this.#fd === undefined) return
    const destination = socketAddress(to.family, to, 0)
    sendto(this.#fd, this.#request, LENGTH, MSG_DONTWAIT, destination, destination.length)
  }

  /** Calls `replied` with the source of each reply that has arrived. */
  receive(replied: (from: string) => void): void {
    for (let count = 0; this.#fd !== undefined && count < MAX_READS; count++) {
      const message = this.#reader.read(this.#fd)?.subarray(-LENGTH) // an IPv4 header may come first
      if (message === undefined) return
      const isReply = message[0] === ICMP[this.#source.family].reply
      if (isReply && this.#request.subarray(TOKEN).equals(message.subarray(TOKEN))) replied(this.#reader.sourceText)
    }
  }

  /** Call it when no reply is expected: an open socket gets a copy of all ICMP for its address. */
  close(): void {
    if (this.#fd !== undefined) close(this.#fd)
    this.#fd = undefined
  }

  #open(): void {
    const { family } = this.#source
    try {
      this.#fd = socket(ICMP[family].domain, SOCK_RAW, ICMP[family].protocol)
      bind(this.#fd, socketAddress(family, this.#source, 0))
    } catch (error) {
      if (!(error instanceof SystemError)) throw error
      this.close()
    }
  }
}
