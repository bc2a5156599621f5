import { hash } from 'node:crypto'

/**
 * SHA-256 of the UTF-8 text, 32 bytes. Read as a string, because a Buffer takes several times as long to create.
 * An election calculates one hash for every address and node.
 */
export function sha256(text: string): Uint8Array {
  const digest = hash('sha256', text, 'binary')
  const bytes = new Uint8Array(digest.length)
  for (let index = 0; index < digest.length; index++) bytes[index] = digest.charCodeAt(index)
  return bytes
}
