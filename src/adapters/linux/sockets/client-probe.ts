/** Packets of `metallbctl diagnose`, by packet and raw sockets, which need CAP_NET_RAW only: packet(7), raw(7). */
import { createSocket } from 'node:dgram'
import { type Address, formatAddress } from '../../../core/ip/index.ts'
import {
  type ClientProbe,
  type ClientSyn,
  type Clock,
  type Random,
  type Rejection,
  sleep,
} from '../../../ports/index.ts'
import { internetChecksum } from '../../../protocols/bytes/index.ts'
import { answerIn, ECHO, echoRequest, isTooBig, synFrame } from '../../../protocols/tcp/index.ts'
import { close, MSG_DONTWAIT, recvfrom, SOCK_NONBLOCK, SOCK_RAW, sendto, socket } from '../ffi.ts'
import { type Instruction, PACKET_TYPE, PacketSocket } from './packet-socket.ts'
import { addressIn, domainOf, socketAddress } from './socket-options.ts'
import { rejectionIn } from './trace-format.ts'

const ETHERTYPE = { ipv4: 0x0800, ipv6: 0x86dd } as const
const ICMP = { ipv4: 1, ipv6: 58 } as const
const HEADER = { ipv4: 20, ipv6: 40 } as const
const ICMP_HEADER = 8
/** Above the ports that Linux gives to connections by itself (net.ipv4.ip_local_port_range). */
const FIRST_PORT = 61000
const PORTS = 4000
const LOOK_MS = 10
/** A packet is sent this often, because one may be lost or wait for ARP. */
const ATTEMPTS = 3
const ANSWER_MS = 400

/** TCP and ICMP frames for this host, with the first 128 bytes. */
function tcpFrames(family: Address['family']): readonly Instruction[] {
  return [
    PACKET_TYPE,
    [0x15, 0, 4, 0], // jump if equal
    [0x30, 0, 0, 14 + (family === 'ipv4' ? 9 : 6)], // load the byte with the protocol
    [0x15, 1, 0, ICMP.ipv4],
    [0x15, 0, 1, 6],
    [0x06, 0, 0, 128],
    [0x06, 0, 0, 0],
  ]
}

export class LinuxClientProbe implements ClientProbe {
  readonly #clock: Clock
  readonly #random: Random

  constructor(clock: Clock, random: Random) {
    this.#clock = clock
    this.#random = random
  }

  async syn({ on, to, source, address, port, length }: ClientSyn): ReturnType<ClientProbe['syn']> {
    if (on.mac === undefined) return undefined
    const link = new PacketSocket(on.index, ETHERTYPE[address.family], tcpFrames(address.family))
    const packet = {
      macs: { source: on.mac, destination: to },
      source,
      destination: address,
      port,
      sourcePort: FIRST_PORT + this.#below(PORTS),
      sequence: 1 + this.#below(0x7fffffff),
      ...(length !== undefined && { length }),
    }
    const frame = synFrame(packet)
    const buffer = new Uint8Array(128)
    try {
      return await this.#exchange(
        () => link.send(frame),
        () => {
          const received = link.receive(buffer)
          return received <= 0 ? 'nothing' : answerIn(buffer.subarray(0, received), packet)
        },
      )
    } finally {
      link.close()
    }
  }

  async echo(address: Address, length: number, onError?: (from: Address, kind: Rejection) => void): Promise<boolean> {
    const { family } = address
    const fd = socket(domainOf(family), SOCK_RAW | SOCK_NONBLOCK, ICMP[family])
    const identifier = this.#below(0xffff)
    const message = echoRequest(family, identifier, 1, length - HEADER[family])
    // The kernel fills in the checksum of ICMPv6.
    if (family === 'ipv4') new DataView(message.buffer, message.byteOffset).setUint16(2, internetChecksum(message))
    const to = socketAddress(address, 0)
    const buffer = new Uint8Array(length + 2 * HEADER[family] + ICMP_HEADER)
    const from = new Uint8Array(to.length)
    try {
      const answer = await this.#exchange(
        () => void sendto(fd, message, message.length, MSG_DONTWAIT, to, to.length),
        () => {
          const received = recvfrom(fd, buffer, buffer.length, MSG_DONTWAIT, from, [from.length])
          if (received <= 0) return 'nothing'
          const found = echoAnswerIn(buffer.subarray(0, received), family, identifier)
          if (found === 'reply' || found === 'tooBig') return true
          if (found !== undefined) onError?.(addressIn(from, family), found)
          return undefined
        },
      )
      return answer === true
    } finally {
      close(fd)
    }
  }

  datagram(address: Address, port: number, payload: Uint8Array): ReturnType<ClientProbe['datagram']> {
    return new Promise(resolve => {
      const udp = createSocket(address.family === 'ipv4' ? 'udp4' : 'udp6')
      const end = (reply?: Uint8Array | 'refused') => {
        timer.cancel()
        udp.removeAllListeners().on('error', () => {})
        udp.close(() => resolve(reply))
      }
      const timer = this.#clock.after(ANSWER_MS, () => end())
      udp.once('error', (error: NodeJS.ErrnoException) => end(error.code === 'ECONNREFUSED' ? 'refused' : undefined))
      udp.once('message', end)
      // A callback of `connect` would also run if there is no route, and `send` would then throw.
      udp.once('connect', () => udp.send(payload))
      udp.connect(port, formatAddress(address))
    })
  }

  /** Sends, and looks for the answer among whatever else arrives. */
  async #exchange<T>(send: () => void, next: () => T | 'nothing' | undefined): Promise<T | undefined> {
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      send()
      const end = this.#clock.monotonic() + ANSWER_MS
      while (this.#clock.monotonic() < end) {
        const found = next()
        if (found === 'nothing') await sleep(this.#clock, LOOK_MS)
        else if (found !== undefined) return found as T
      }
    }
    return undefined
  }

  #below(limit: number): number {
    return Math.floor(this.#random.next() * limit)
  }
}

/** What a packet from a raw socket says about the ping with the identifier. Undefined if it is about something else. */
export function echoAnswerIn(
  packet: Uint8Array,
  family: Address['family'],
  identifier: number,
): 'reply' | 'tooBig' | Rejection | undefined {
  const message = packet.subarray(family === 'ipv4' ? (packet[0]! & 15) * 4 : 0) // only IPv4 has its header here
  const isOwnAt = (at: number) => message.length > at + 5 && ((message[at + 4]! << 8) | message[at + 5]!) === identifier
  if (message[0] === ECHO[family].reply) return isOwnAt(0) ? 'reply' : undefined
  // An error quotes the request with its IP header.
  if (!isOwnAt(ICMP_HEADER + HEADER[family])) return undefined
  return isTooBig(message, family) ? 'tooBig' : rejectionIn(message, family)
}
