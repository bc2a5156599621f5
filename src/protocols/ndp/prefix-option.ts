/** The Prefix Information option of a Router Advertisement (RFC 4861 section 4.6.2). */
import { Reader, type Writer } from '../bytes/index.ts'
import { addressAt, bytesOf } from './address.ts'

export const PREFIX_INFORMATION = 3
/** In units of eight bytes. */
const OPTION_LENGTH = 4
const ON_LINK = 0x80
const AUTONOMOUS = 0x40

export interface PrefixInformation {
  /** The bits after `length` are 0. */
  readonly network: bigint
  readonly length: number
  readonly onLink: boolean
  /** Hosts may make addresses of their own from it. */
  readonly autonomous: boolean
  /** Seconds. 0xffffffff means infinity, and 136 years are as good. */
  readonly validLifetime: number
  readonly preferredLifetime: number
}

/** `value` is the option without its type and length. Undefined if it has another size, or an impossible length. */
export function decodePrefixInformation(value: Uint8Array): PrefixInformation | undefined {
  if (value.length !== 8 * OPTION_LENGTH - 2) return undefined
  const reader = new Reader(value)
  const length = reader.u8()
  if (length > 128) return undefined
  const flags = reader.u8()
  const validLifetime = reader.u32()
  const preferredLifetime = reader.u32()
  reader.skip(4)
  const hostBits = BigInt(128 - length)
  return {
    network: (addressAt(reader.take(16)) >> hostBits) << hostBits, // the receiver ignores the other bits
    length,
    onLink: (flags & ON_LINK) !== 0,
    autonomous: (flags & AUTONOMOUS) !== 0,
    validLifetime,
    preferredLifetime,
  }
}

export function putPrefixInformation(writer: Writer, option: PrefixInformation): void {
  writer.u8(PREFIX_INFORMATION).u8(OPTION_LENGTH).u8(option.length)
  writer.u8((option.onLink ? ON_LINK : 0) | (option.autonomous ? AUTONOMOUS : 0))
  writer.u32(option.validLifetime).u32(option.preferredLifetime).u32(0).put(bytesOf(option.network))
}
