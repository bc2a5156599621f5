import { Reader, type Writer } from '../../bytes/index.ts'
import { BgpError } from '../errors.ts'
import type { Wire } from '../wire.ts'

/** The reactions to an error (RFC 7606 section 2), the most severe last. Disabling an address family is not used. */
export type FaultApproach = 'attribute discard' | 'treat as withdraw' | 'session reset'

/** Reads and writes the value of one kind of attribute. */
export interface AttributeCodec<T> {
  readonly type: number
  /** The optional and the transitive bit (RFC 4271 section 4.3). */
  readonly flags: number
  /** The reaction to a malformed value (RFC 7606 section 7). */
  readonly onFault: FaultApproach
  /**
   * Returns undefined for a value of an unknown address family.
   * @throws BgpError, DecodeError
   */
  decode(value: Uint8Array, wire: Wire): T | undefined
  encode(attribute: T, value: Writer, wire: Wire): void
}

export const OPTIONAL = 0x80
const TRANSITIVE = 0x40
export const EXTENDED_LENGTH = 0x10

export const WELL_KNOWN = TRANSITIVE
export const OPTIONAL_TRANSITIVE = OPTIONAL | TRANSITIVE

/** Returns a reader for a value that must have this length. */
export function exactly(length: number, value: Uint8Array): Reader {
  if (value.length !== length)
    throw new BgpError('ATTRIBUTE_LENGTH', `${value.length} bytes of value instead of ${length}`)
  return new Reader(value)
}

/** Splits the value into at least one piece of equal size (RFC 7606 sections 7.8 and 7.14, RFC 8092 section 6). */
export function pieces<T>(size: number, value: Uint8Array, read: (reader: Reader) => T): T[] {
  if (value.length === 0 || value.length % size !== 0)
    throw new BgpError('ATTRIBUTE_LENGTH', `${value.length} bytes of value are not a multiple of ${size}`)
  const reader = new Reader(value)
  const found: T[] = []
  while (reader.remaining > 0) found.push(read(reader))
  return found
}
