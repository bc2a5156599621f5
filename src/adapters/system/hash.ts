import { hash } from 'node:crypto'

/**
 * SHA-256 of the UTF-8 text, 32 bytes. Read as hex, because that is three times as fast and leaves no objects to the
 * garbage collector. An election calculates one hash for every address and node.
 */
export function sha256(text: string): Uint8Array {
  return new Uint8Array(Buffer.from(hash('sha256', text, 'hex'), 'hex'))
}
