/**
 * Sends and receives BFD echo packets (RFC 5881 sections 4 and 5). They have our own IP address as destination but the
 * neighbor's MAC, so the neighbor forwards them back to us. This needs a packet socket: the kernel's IP layer would
 * deliver them locally, and drops returned ones as spoofed. IPv4 only.
 */
import { readFileSync } from 'node:fs'
import { type Address, addressBytes, type Mac } from '../../../core/ip/index.ts'
import type { LivenessTarget } from '../../../ports/index.ts'
import { internetChecksum } from '../../../protocols/bytes/index.ts'
import { encodeFrame } from '../../../protocols/ethernet/index.ts'
import { SystemError } from '../ffi.ts'
import { RouteQuery } from '../netlink/route-query.ts'
import { type Instruction, PACKET_TYPE, PacketSocket } from '../sockets/packet-socket.ts'

const ETHERTYPE_IPV4 = 0x0800
const UDP = 17
const ECHO_PORT = 3785
const SOURCE_PORT = 49152
const ETHERNET_HEADER = 14
const IP_HEADER = 20
const UDP_HEADER = 8
const TTL = 255

/** Passes unfragmented UDP packets to the echo port that are addressed to this host's MAC. */
const ECHO_PACKETS: readonly Instruction[] = [
  PACKET_TYPE,
  [0x15, 0, 8, 0],
  [0x30, 0, 0, ETHERNET_HEADER + 9], // protocol
  [0x15, 0, 6, UDP],
  [0x28, 0, 0, ETHERNET_HEADER + 6], // fragment offset
  [0x45, 4, 0, 0x1fff],
  [0xb1, 0, 0, ETHERNET_HEADER], // ldx: length of the header
  [0x48, 0, 0, ETHERNET_HEADER + 2], // destination port
  [0x15, 0, 1, ECHO_PORT],
  [0x06, 0, 0, 256],
  [0x06, 0, 0, 0],
]

/** The interface and addresses of echo packets. */
export interface EchoPath {
  readonly index: number
  readonly mac: Mac
  /** Both source and destination of the packets. */
  readonly local: Address
}

/**
 * The same path as for control packets. Undefined if there is no route, a router in between, or no Ethernet interface.
 */
export function echoPath(query: RouteQuery, { peer, local, interface: name }: LivenessTarget): EchoPath | undefined {
  try {
    const device = name === undefined ? undefined : query.link(name).index
    const { index, source, hasGateway } = query.route(peer, { source: local, device })
    const { mac } = query.link(index)
    return hasGateway || mac === undefined ? undefined : { index, mac, local: source }
  } catch (error) {
    if (error instanceof SystemError) return undefined // the address or the device does not exist now
    throw error
  }
}

export class BfdEchoSocket {
  readonly #path: EchoPath
  readonly #peer: Address
  readonly #query: RouteQuery
  readonly #socket: PacketSocket
  readonly #buffer = new Uint8Array(256)

  private constructor(path: EchoPath, peer: Address, query: RouteQuery) {
    this.#path = path
    this.#peer = peer
    this.#query = query
    this.#socket = new PacketSocket(path.index, ETHERTYPE_IPV4, ECHO_PACKETS)
  }

  /** Undefined if there is no path for echo packets now. @throws SystemError */
  static open(target: LivenessTarget): BfdEchoSocket | undefined {
    const query = new RouteQuery()
    try {
      const path = echoPath(query, target)
      if (path !== undefined) return new BfdEchoSocket(path, target.peer, query)
    } catch (error) {
      query.close()
      throw error
    }
    query.close()
    return undefined
  }

  get fd(): number {
    return this.#socket.fd
  }

  /**
   * Returns false while the neighbor's MAC is unknown. The kernel keeps it up to date for the control packets.
   * @throws SystemError
   */
  send(echo: Uint8Array): boolean {
    const { index, mac: source, local } = this.#path
    const destination = this.#query.neighborMac(index, this.#peer)
    if (destination === undefined) return false
    this.#socket.send(encodeFrame({ destination, source, etherType: ETHERTYPE_IPV4, payload: ipv4Packet(local, echo) }))
    return true
  }

  /** The next returned packet, valid until the next call. */
  receive(): Uint8Array | undefined {
    const length = this.#socket.receive(this.#buffer)
    if (length < 0) return undefined
    const header = (this.#buffer[ETHERNET_HEADER]! & 0x0f) * 4
    return this.#buffer.subarray(ETHERNET_HEADER + header + UDP_HEADER, length)
  }

  close(): void {
    this.#socket.close()
    this.#query.close()
  }
}

function ipv4Packet(self: Address, data: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(IP_HEADER + UDP_HEADER + data.length)
  const view = new DataView(bytes.buffer)
  const address = addressBytes(self)
  view.setUint8(0, 0x45)
  view.setUint8(1, 0xc0) // CS6
  view.setUint16(2, bytes.length)
  view.setUint8(8, TTL)
  view.setUint8(9, UDP)
  bytes.set(address, 12)
  bytes.set(address, 16)
  view.setUint16(10, internetChecksum(bytes.subarray(0, IP_HEADER)))
  view.setUint16(IP_HEADER, SOURCE_PORT)
  view.setUint16(IP_HEADER + 2, ECHO_PORT)
  view.setUint16(IP_HEADER + 4, UDP_HEADER + data.length) // without a checksum, which is optional in IPv4
  bytes.set(data, IP_HEADER + UDP_HEADER)
  return bytes
}

/** Whether this host forwards IPv4 packets, which returns the peer's echo packets. */
export function forwards(device: string | undefined): boolean {
  try {
    return readFileSync(`/proc/sys/net/ipv4/conf/${device ?? 'all'}/forwarding`, 'utf8').trim() === '1'
  } catch {
    return false
  }
}
