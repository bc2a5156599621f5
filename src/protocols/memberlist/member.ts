import { type Address, addressFromBytes, formatAddress } from '../../core/ip/index.ts'
import type { SpeakerLiveness } from '../../ports/index.ts'

/** One node, as this node knows it. */
export interface Member {
  readonly name: string
  readonly address: Address
  /** The bytes that the node itself sent. They are passed on unchanged, because peers compare them. */
  readonly addr: Uint8Array
  readonly port: number
  readonly incarnation: number
  readonly meta: Uint8Array
  readonly vsn: Uint8Array
  readonly state: SpeakerLiveness
  /** Monotonic milliseconds of the last change of state. */
  readonly sinceMs: number
}

/** The first protocol version that supports a feature. */
export const MIN_VERSION = { tcpPing: 3, nack: 4, checksum: 5 } as const

export const maxVersion = ({ vsn }: Member) => vsn[1] ?? 0

/** Suspects count as members until they are declared dead. */
export const isPresent = ({ state }: Member) => state === 'alive' || state === 'suspect'

export const isGone = ({ state }: Member) => state === 'dead' || state === 'left'

/** Reads IPv4 in 4 or 16 bytes, and IPv6. Returns undefined unless it is a unicast address. */
export function addressOf(addr: Uint8Array): Address | undefined {
  const address = addressFromBytes(addr)
  if (address === undefined || address.value === 0n) return undefined
  const isMulticast = address.family === 'ipv4' ? address.value >> 24n >= 224n : address.value >> 120n === 0xffn
  return isMulticast ? undefined : address
}

export function sameBytes(left: Uint8Array, right: Uint8Array): boolean {
  return left.length === right.length && left.every((byte, at) => byte === right[at])
}

export const textOf = ({ name, address, port }: Member) => `${name} (${formatAddress(address)}:${port})`
