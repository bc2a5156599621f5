import type { Writer } from '../../bytes/index.ts'
import type { Wire } from '../wire.ts'

/** Reads and writes one kind of message, without the header. */
export interface MessageCodec<T> {
  readonly type: number
  /** Of the whole message. Without RFC 8654, none is longer than `MAX_LENGTH`. */
  readonly minLength: number
  readonly maxLength: number
  /**
   * @throws BgpError
   */
  decode(body: Uint8Array, wire: Wire): T
  encode(message: T, body: Writer, wire: Wire): void
}

export const HEADER_LENGTH = 19
/** RFC 4271 section 4.1 */
export const MAX_LENGTH = 4096
/** RFC 8654 section 3 */
export const EXTENDED_MAX_LENGTH = 65535
