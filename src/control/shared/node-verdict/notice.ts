/** The datagram in which a speaker tells the node agent beside it which nodes have failed: one line for each. */

export const NOTICE = {
  /** Both use the same port. The speaker holds it on its address, so no other process can send from there. */
  speakerAddress: '127.0.0.1',
  agentAddress: '127.0.0.2',
  /** It is sent at each change, and repeated. */
  intervalMs: 1000,
  idleIntervalMs: 10_000,
} as const

const HEADER = 'failed nodes'
const MAX_BYTES = 65_000

/** `failed` has the code of the verdict by node. What does not fit is left out. */
export function encodeNotice(failed: ReadonlyMap<string, string>): Uint8Array {
  const lines = [HEADER, ...[...failed].map(([node, code]) => `${node} ${code}`)]
  return Uint8Array.from(`${lines.join('\n')}\n`.slice(0, MAX_BYTES), character => character.charCodeAt(0))
}

export function decodeNotice(bytes: Uint8Array): Map<string, string> | undefined {
  const text = Array.from(bytes, byte => String.fromCharCode(byte)).join('')
  if (!text.startsWith(`${HEADER}\n`)) return undefined
  return new Map([...text.slice(HEADER.length).matchAll(/^(\S+) (\w+)\n/gm)].map(([, node, code]) => [node!, code!]))
}
