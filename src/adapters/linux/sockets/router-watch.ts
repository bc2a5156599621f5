/** The packets and sockets that the node has with a BGP router: packet(7), proc_net(5). */
import { readdirSync, readFileSync, readlinkSync } from 'node:fs'
import { endianness } from 'node:os'
import { type Address, addressBytes, type Family } from '../../../core/ip/index.ts'
import { bfdPort, type RouterPacket, type RouterWatch } from '../../../ports/index.ts'
import { SystemError } from '../ffi.ts'
import { listen } from './capture.ts'
import {
  AT_ETHERTYPE,
  addressAt,
  type Condition,
  ETHERTYPE,
  field,
  IP,
  type PacketOrigin,
  PLAIN_IPV4,
  PROTOCOL,
  programOf,
  RST,
  SYN,
  TCP_FLAGS,
} from './capture-format.ts'

export const linuxRouterWatch: RouterWatch = { capture, isConnected, isUnacknowledged, isTaken }

/** The bit A, in the second byte after the UDP header (RFC 5880 section 4.1). */
const AUTHENTICATION = { at: 8 + 1, bit: 0x04 }

function capture(router: Address): (() => RouterPacket[]) | undefined {
  try {
    const packets = listen(programOf(rulesFor(router)), (packet, origin) => read(packet, origin, router.family))
    return () => {
      const found = packets.read()
      packets.close()
      return found
    }
  } catch (error) {
    if (error instanceof SystemError) return undefined
    throw error
  }
}

function rulesFor(router: Address): Condition[][] {
  const { family } = router
  const ip = IP[family]
  const kinds: Condition[][] = [
    [field(ip.protocol, 1, PROTOCOL.TCP), { at: ip.payload + TCP_FLAGS, bytes: 1, mask: SYN | RST, oneOf: [SYN, RST] }],
    [field(ip.protocol, 1, PROTOCOL.UDP), field(ip.payload + 2, 2, bfdPort(false), bfdPort(true))],
  ]
  const header = [field(AT_ETHERTYPE, 4, ETHERTYPE[family]), ...(family === 'ipv4' ? PLAIN_IPV4 : [])]
  return [ip.source, ip.destination].flatMap(at => kinds.map(kind => [...header, ...addressAt(at, router), ...kind]))
}

function read(packet: Uint8Array, { isOutgoing }: PacketOrigin, family: Family): RouterPacket {
  const { protocol, payload } = IP[family]
  const isTcp = packet[protocol] === PROTOCOL.TCP
  const at = isTcp && !isOutgoing ? payload : payload + 2
  return {
    protocol: isTcp ? 'TCP' : 'UDP',
    isOutgoing,
    port: (packet[at]! << 8) | packet[at + 1]!,
    isAuthenticated: !isTcp && (packet[payload + AUTHENTICATION.at]! & AUTHENTICATION.bit) !== 0,
  }
}

const ESTABLISHED = '01'

/** With the least time-out of 200 ms, which doubles each time (RFC 6298 section 5.5), so many take 1.4 s. */
const RETRANSMISSIONS = 3

type Socket = ReturnType<typeof socketsIn>[number]

function isConnected(router: Address, port: number): boolean {
  return foreignSockets('tcp').some(socket => isSession(socket, router, port))
}

function isUnacknowledged(router: Address, port: number): boolean {
  const sessions = socketsIn('tcp').filter(socket => isSession(socket, router, port))
  return sessions.length > 0 && sessions.every(({ retransmissions }) => retransmissions >= RETRANSMISSIONS)
}

/** A socket of IPv6 shows an IPv4 router as a mapped address, which ends with the same digits. */
function isSession({ local, remote, state }: Socket, router: Address, port: number): boolean {
  return state === ESTABLISHED && remote.address.endsWith(digitsOf(router)) && [local.port, remote.port].includes(port)
}

function isTaken(port: number): boolean {
  return foreignSockets('udp').some(({ local }) => local.port === port)
}

function foreignSockets(protocol: 'tcp' | 'udp') {
  const own = new Set(readdirSync('/proc/self/fd').map(targetOf))
  return socketsIn(protocol).filter(({ inode }) => !own.has(`socket:[${inode}]`))
}

/** Undefined if the descriptor was closed meanwhile, as that of the listing itself is. */
function targetOf(fd: string): string | undefined {
  try {
    return readlinkSync(`/proc/self/fd/${fd}`)
  } catch {
    return undefined
  }
}

/** The kernel prints an address as words of 32 bits in its own byte order. */
function digitsOf(address: Address): string {
  const bytes = Buffer.from(addressBytes(address))
  return (endianness() === 'LE' ? bytes.swap32() : bytes).toString('hex').toUpperCase()
}

function socketsIn(protocol: 'tcp' | 'udp') {
  const endOf = (text = '') => ({ address: text.split(':')[0]!, port: Number.parseInt(text.slice(-4), 16) })
  return [protocol, `${protocol}6`].flatMap(linesOf).map(line => {
    const [, local, remote, state, , , timeouts = '0', , , inode] = line.trim().split(/\s+/)
    return { local: endOf(local), remote: endOf(remote), state, retransmissions: Number.parseInt(timeouts, 16), inode }
  })
}

/** A kernel without IPv6 has no such table. */
function linesOf(table: string): string[] {
  try {
    return readFileSync(`/proc/thread-self/net/${table}`, 'utf8').trim().split('\n').slice(1)
  } catch {
    return []
  }
}
