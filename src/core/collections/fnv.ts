/** The hash FNV-1a, with 32 bits. Its results are part of names and messages, so they must not change. */
const OFFSET = 0x811c9dc5
const PRIME = 0x01000193

/** Of the bytes from `start` to before `end`. With `previous`, it continues an earlier hash. */
export function fnv1a(bytes: Uint8Array, start: number, end: number, previous = OFFSET): number {
  let hash = previous
  for (let at = start; at < end; at++) hash = Math.imul(hash ^ bytes[at]!, PRIME)
  return hash
}

/** Over UTF-16 units, and without a sign. */
export function fnv1aOfText(text: string): number {
  let hash = OFFSET
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), PRIME)
  return hash >>> 0
}
