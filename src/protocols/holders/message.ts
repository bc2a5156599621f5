/**
 * The UDP messages: three bytes of magic, one of type, and addresses of the packet's own IP family.
 *
 * They are not authenticated, and are accepted only from the link itself. As with ARP, a host on that link can forge
 * them, and so attract the packets of connections that have moved.
 */
import { type Address, addressBytes, BITS, type Family } from '../../core/ip/index.ts'

export const MAGIC: readonly number[] = [0x6d, 0x6b, 0x63]

const TYPES = {
  /** To all hosts of a link: the sender has connections to these addresses. */
  claim: 1,
  /** To one node, whose rules send it back to the first address in it. */
  echo: 2,
  /** Over loopback: renews the lease of the rules. */
  renewal: 3,
  /** Over loopback: the rules send it back while they have a lease. */
  query: 4,
  /** To all hosts of a link: the holders are to send their claims now. */
  request: 5,
} as const

export type MessageType = keyof typeof TYPES
/**
 * The source address of a probe. A probe with the sender's own shows that the other node hears it. Only then does the
 * loss of one with a foreign source show a filter.
 */
export type ProbeSource = 'own' | 'foreign'
export type Message =
  | { readonly type: 'request' }
  | { readonly type: 'echo'; readonly source: ProbeSource }
  | { readonly type: 'claim'; readonly addresses: readonly Address[] }

const HEADER_BYTES = 4
export const ECHO_ADDRESS_OFFSET = HEADER_BYTES
/** With the headers it fits IPv6's minimum MTU (RFC 8200 section 5). */
const MAX_ADDRESS_BYTES = 1200

export const headerOf = (type: MessageType): Uint8Array => Uint8Array.of(...MAGIC, TYPES[type])

/** The sender's rules give a probe of this length the foreign source. */
export const foreignProbeLength = (family: Family): number => HEADER_BYTES + BITS[family] / 8

/** A probe that keeps its own source has the sender's address twice. The rules of all releases send both kinds back. */
export function encodeEcho(sender: Address, source: ProbeSource): Uint8Array {
  const address = addressBytes(sender)
  return Uint8Array.of(...headerOf('echo'), ...address, ...(source === 'own' ? address : []))
}

/** At least one message: an empty one withdraws earlier claims. */
export function encodeClaims(addresses: readonly Address[]): Uint8Array[] {
  const bytes = addresses.flatMap(address => [...addressBytes(address)])
  const messages: Uint8Array[] = []
  for (let at = 0; at === 0 || at < bytes.length; at += MAX_ADDRESS_BYTES)
    messages.push(Uint8Array.of(...headerOf('claim'), ...bytes.slice(at, at + MAX_ADDRESS_BYTES)))
  return messages
}

/** Undefined for what is malformed, unknown, or meant for the rules. */
export function decodeMessage(bytes: Uint8Array, family: Family): Message | undefined {
  const size = BITS[family] / 8
  const length = bytes.length - HEADER_BYTES
  if (MAGIC.some((byte, at) => bytes[at] !== byte) || length > MAX_ADDRESS_BYTES || length % size !== 0)
    return undefined
  if (bytes[MAGIC.length] === TYPES.echo)
    return { type: 'echo', source: bytes.length === foreignProbeLength(family) ? 'foreign' : 'own' }
  if (bytes[MAGIC.length] === TYPES.request) return { type: 'request' }
  if (bytes[MAGIC.length] !== TYPES.claim) return undefined
  const addresses: Address[] = []
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  for (let at = HEADER_BYTES; at < bytes.length; at += size)
    addresses.push({ family, value: valueAt(view, at, family) })
  return { type: 'claim', addresses }
}

/** Reads whole words, because a node decodes every address of the cluster each second. */
function valueAt(view: DataView, at: number, family: Family): bigint {
  if (family === 'ipv4') return BigInt(view.getUint32(at))
  return (view.getBigUint64(at) << 64n) | view.getBigUint64(at + 8)
}
