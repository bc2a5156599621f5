/**
 * The packet format: 36 bytes, the node name, the names of missing nodes and of usable interfaces, each after its
 * length. With a key, an HMAC-SHA256 of everything before it follows. The node's report is among the interfaces
 * (`node-health.ts`).
 *
 *     0  "MLHB"      4  version (3)       5  flags   6  length of the name   7  count of missing nodes
 *     8  boot        16 receiver's boot   24 sequence
 *     32 interval, milliseconds           34 count of interfaces             35 checksum of the ring
 *     36 name        missing nodes        interfaces [HMAC]
 */
import type { Hmac, SpeakerStatus } from '../../ports/index.ts'
import { decodeHealth, encodeHealth } from './node-health.ts'

/** A packet, including the sender's status. Its interfaces and report take less than 512 bytes. */
export interface Heartbeat extends SpeakerStatus {
  /** Name of the sender's node. */
  readonly node: string
  /** Random 64 bits, drawn when the sender started. */
  readonly boot: bigint
  /** The receiver's boot, or 0 if the sender does not know it. It proves that the packet is not a replay. */
  readonly receiverBoot: bigint
  /** Increases with each packet of a boot; below 2^53. */
  readonly sequence: number
  /** The sender stops, and sends no more packets with this boot. */
  readonly leaving: boolean
  /** The sender wants an answer at once. */
  readonly respond: boolean
  /**
   * Time until the sender's next packet to this receiver, below 2^16. 0: none follows without a request or an alert.
   */
  readonly intervalMs: number
  /** Nodes whose heartbeats are missing at the sender. They confirm what the receiver misses. */
  readonly missing: readonly string[]
  /** The checksum of the sender's ring. A packet without one starts the mesh. */
  readonly ring?: number
  /** The sender saw a change, and wants all speakers to use the mesh. */
  readonly alert?: boolean
  /** The sender uses the ring, and the receiver is its successor. */
  readonly toSuccessor?: boolean
}

export type HeartbeatErrorCode =
  | 'TRUNCATED'
  | 'OVERSIZED'
  | 'FOREIGN'
  | 'UNKNOWN_VERSION'
  | 'MALFORMED'
  | 'BAD_NAME'
  | 'NOT_AUTHENTICATED'
  | 'UNEXPECTED_HMAC'
  | 'BAD_HMAC'

/** A refused packet. */
export class HeartbeatError extends Error {
  override readonly name = 'HeartbeatError'
  readonly code: HeartbeatErrorCode

  constructor(code: HeartbeatErrorCode, message: string) {
    super(message)
    this.code = code
  }
}

const MAGIC = 0x4d4c4842 // "MLHB"
const VERSION = 3
const HEADER = 36
const SEQUENCE_LOW_BYTE = 31
const HMAC_LENGTH = 32
/** A node name: a DNS subdomain (RFC 1123). */
const NAME = /^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$/
/** An interface name that Linux accepts, in printable ASCII. */
const INTERFACE = /^[!-.0-~]{1,15}$/
/**
 * Keeps the packet below any MTU. Missing nodes that do not fit follow in later packets, when the first ones are
 * forgotten.
 */
const MAX_NAME_BYTES = 900
/** The node's health also travels in the meta of memberlist, which has this size. */
const MAX_HEALTH_BYTES = 512
const MAX_NODE_NAME = 253
const MAX_PACKET_BYTES = HEADER + MAX_NODE_NAME + MAX_NAME_BYTES + HMAC_LENGTH

const JOINING = 1
const LEAVING = 2
const RESPOND = 4
const AUTHENTICATED = 8
const PUBLISHES = 16
const HELD = 32
const ALERT = 64
const TO_SUCCESSOR = 128

/** This many consecutive sequence numbers form a series. It divides 256, so they differ in one byte. */
export const SERIES = 32
export const seriesOf = (sequence: number): number => Math.floor(sequence / SERIES)

/** Names must be valid. Missing nodes that do not fit are left out. */
export function encodeHeartbeat(heartbeat: Heartbeat, hmac?: Hmac): Uint8Array {
  const { node, boot, receiverBoot, sequence, intervalMs, ring = 0 } = heartbeat
  const interfaces = encodeHealth(heartbeat) ?? []
  const missing = fitting(heartbeat.missing, MAX_NAME_BYTES - lengthOf(interfaces))
  const names = [...missing, ...interfaces]
  const bytes = new Uint8Array(HEADER + node.length + lengthOf(names) + (hmac ? HMAC_LENGTH : 0))
  const view = new DataView(bytes.buffer)
  view.setUint32(0, MAGIC)
  view.setUint8(4, VERSION)
  view.setUint8(5, flagsOf(heartbeat) | (hmac ? AUTHENTICATED : 0))
  view.setUint8(6, node.length)
  view.setUint8(7, missing.length)
  view.setBigUint64(8, boot)
  view.setBigUint64(16, receiverBoot)
  view.setBigUint64(24, BigInt(sequence))
  view.setUint16(32, intervalMs)
  view.setUint8(34, interfaces.length)
  view.setUint8(35, ring)
  let at = putText(bytes, HEADER, node)
  for (const name of names) {
    bytes[at] = name.length
    at = putText(bytes, at + 1, name)
  }
  if (hmac) sign(bytes, hmac)
  return bytes
}

/** Encodes the packet with each sequence number of its series, one after the other. */
export function encodeSeries(heartbeat: Heartbeat, hmac?: Hmac): Uint8Array {
  const bytes = encodeHeartbeat({ ...heartbeat, sequence: seriesOf(heartbeat.sequence) * SERIES }, hmac)
  const all = new Uint8Array(SERIES * bytes.length)
  for (let place = 0; place < SERIES; place++, bytes[SEQUENCE_LOW_BYTE]!++) {
    if (hmac) sign(bytes, hmac)
    all.set(bytes, place * bytes.length)
  }
  return all
}

/** The place of the packet in a result of `encodeSeries`; undefined if it is not there. */
export function placeInSeries(bytes: Uint8Array, series: Uint8Array): number | undefined {
  if (SERIES * bytes.length !== series.length) return undefined
  const place = bytes[SEQUENCE_LOW_BYTE]! % SERIES
  return isSame(bytes, series, place * bytes.length) ? place : undefined
}

function sign(bytes: Uint8Array, hmac: Hmac): void {
  bytes.set(hmac(bytes.subarray(0, -HMAC_LENGTH)), bytes.length - HMAC_LENGTH)
}

/** With keys only packets signed by one of them are accepted, otherwise only unsigned ones. @throws HeartbeatError */
export function decodeHeartbeat(bytes: Uint8Array, ...hmacs: readonly Hmac[]): Heartbeat {
  if (bytes.length < HEADER) throw new HeartbeatError('TRUNCATED', `${bytes.length} bytes are shorter than a header`)
  if (bytes.length > MAX_PACKET_BYTES)
    throw new HeartbeatError('OVERSIZED', `${bytes.length} bytes are more than ${MAX_PACKET_BYTES}`)
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  if (view.getUint32(0) !== MAGIC) throw new HeartbeatError('FOREIGN', 'not a heartbeat')
  const version = view.getUint8(4)
  if (version !== VERSION) throw new HeartbeatError('UNKNOWN_VERSION', `version ${version}, expected ${VERSION}`)
  const flags = view.getUint8(5)
  checkHmac(bytes, (flags & AUTHENTICATED) !== 0, hmacs)
  const body = bytes.subarray(HEADER, bytes.length - (hmacs.length > 0 ? HMAC_LENGTH : 0))
  const [missingCount, interfaceCount] = [view.getUint8(7), view.getUint8(34)]
  const names = namesIn(body, view.getUint8(6), missingCount + interfaceCount)
  const nodes = names.slice(0, 1 + missingCount)
  if (!nodes.every(name => NAME.test(name))) throw new HeartbeatError('BAD_NAME', 'invalid node name')
  return {
    node: nodes[0]!,
    missing: nodes.slice(1),
    ...decodeHealth(interfacesOf(names.slice(1 + missingCount), (flags & PUBLISHES) !== 0)),
    intervalMs: view.getUint16(32),
    boot: view.getBigUint64(8),
    receiverBoot: view.getBigUint64(16),
    sequence: sequenceOf(view.getBigUint64(24)),
    joining: (flags & JOINING) !== 0,
    ...((flags & HELD) !== 0 && { held: true }),
    leaving: (flags & LEAVING) !== 0,
    respond: (flags & RESPOND) !== 0,
    ...(view.getUint8(35) !== 0 && { ring: view.getUint8(35) }),
    ...((flags & ALERT) !== 0 && { alert: true }),
    ...((flags & TO_SUCCESSOR) !== 0 && { toSuccessor: true }),
  }
}

function flagsOf({ joining, held, leaving, respond, interfaces, alert, toSuccessor }: Heartbeat): number {
  const flags = (joining ? JOINING : 0) | (leaving ? LEAVING : 0) | (respond ? RESPOND : 0)
  const ringFlags = (alert ? ALERT : 0) | (toSuccessor ? TO_SUCCESSOR : 0)
  return flags | ringFlags | (held ? HELD : 0) | (interfaces === undefined ? 0 : PUBLISHES)
}

/** A node without usable interfaces publishes an empty list; one that publishes none is undefined. */
function interfacesOf(names: readonly string[], publishes: boolean): readonly string[] | undefined {
  if (!names.every(name => INTERFACE.test(name))) throw new HeartbeatError('BAD_NAME', 'invalid interface name')
  if (!publishes && names.length > 0) throw new HeartbeatError('MALFORMED', 'has interfaces, but not the flag for them')
  return publishes ? names : undefined
}

function checkHmac(bytes: Uint8Array, authenticated: boolean, hmacs: readonly Hmac[]): void {
  if (hmacs.length === 0) {
    if (authenticated) throw new HeartbeatError('UNEXPECTED_HMAC', 'signed, but no key is configured here')
    return
  }
  if (!authenticated) throw new HeartbeatError('NOT_AUTHENTICATED', 'not signed, but a key is configured here')
  if (bytes.length < HEADER + HMAC_LENGTH) throw new HeartbeatError('TRUNCATED', 'too short for its HMAC')
  const given = bytes.subarray(-HMAC_LENGTH)
  const isValid = hmacs.some(hmac => isSame(given, hmac(bytes.subarray(0, -HMAC_LENGTH))))
  if (!isValid) throw new HeartbeatError('BAD_HMAC', 'signed with another key, or modified in transit')
}

function sequenceOf(value: bigint): number {
  if (value > Number.MAX_SAFE_INTEGER) throw new HeartbeatError('MALFORMED', `sequence ${value} is too large`)
  return Number(value)
}

/** Takes the same time wherever the bytes differ, so that it does not help to guess an HMAC. */
function isSame(given: Uint8Array, expected: Uint8Array, from = 0): boolean {
  let difference = 0
  for (let index = given.length - 1; index >= 0; index--) difference |= given[index]! ^ expected[from + index]!
  return difference === 0
}

/** Encoded length: each name has a length byte. */
function lengthOf(names: readonly string[]): number {
  return names.reduce((sum, name) => sum + 1 + name.length, 0)
}

function fitting(names: readonly string[], room: number): readonly string[] {
  let left = room
  return names.filter(name => {
    left -= 1 + name.length
    return left >= 0
  })
}

function putText(bytes: Uint8Array, at: number, text: string): number {
  for (let index = 0; index < text.length; index++) bytes[at + index] = text.charCodeAt(index)
  return at + text.length
}

/** Reads the sender's name, of `length` bytes, and `others` more names. */
function namesIn(body: Uint8Array, length: number, others: number): string[] {
  const names = [textAt(body, 0, length)]
  let at = length
  for (let index = 0; index < others; index++) {
    const next = body[at] ?? 0
    names.push(textAt(body, at + 1, next))
    at += 1 + next
  }
  if (body.length > at) throw new HeartbeatError('MALFORMED', `${body.length - at} bytes after the names`)
  return names
}

function textAt(body: Uint8Array, at: number, length: number): string {
  if (body.length < at + length)
    throw new HeartbeatError(
      'TRUNCATED',
      `a name of ${length} bytes, but only ${Math.max(0, body.length - at)} are left`,
    )
  return String.fromCharCode(...body.subarray(at, at + length))
}

/** Whether the sender may have lacked the room for a further missing node. */
export function mayBeCutShort(missing: readonly string[]): boolean {
  return lengthOf(missing) + 1 + MAX_NODE_NAME > MAX_NAME_BYTES - MAX_HEALTH_BYTES
}
