import { hash } from 'node:crypto'
import type { Hmac } from '../../ports/index.ts'

const BLOCK = 64
const DIGEST = 32

/**
 * HMAC-SHA256 (RFC 2104), calculated with two plain hashes in buffers that are used again. Node's Hmac objects, and new
 * buffers for each packet, keep native memory until the next garbage collection: 8 MB in a thread that calculates a
 * hundred per second.
 */
export function hmacSha256(key: Uint8Array): Hmac {
  const block = new Uint8Array(BLOCK)
  block.set(key.length > BLOCK ? hash('sha256', key, 'buffer') : key)
  const outer = new Uint8Array(BLOCK + DIGEST)
  outer.set(block.map(byte => byte ^ 0x5c))
  const pad = block.map(byte => byte ^ 0x36)
  let inner = pad
  return data => {
    const length = BLOCK + data.length
    if (inner.length < length) {
      inner = new Uint8Array(length)
      inner.set(pad)
    }
    inner.set(data, BLOCK)
    putDigest(inner.length === length ? inner : inner.subarray(0, length), outer, BLOCK)
    const result = new Uint8Array(DIGEST)
    putDigest(outer, result, 0)
    return result
  }
}

/** Takes the digest as a string, because a Buffer would be allocated outside the heap. */
function putDigest(data: Uint8Array, target: Uint8Array, at: number): void {
  const digest = hash('sha256', data, 'binary')
  for (let index = 0; index < DIGEST; index++) target[at + index] = digest.charCodeAt(index)
}
