/** Recognizes the End-of-RIB marker. The speaker only sends it, so only tests need to read it. */
import type { Family } from '../../core/ip/index.ts'
import type { Update } from '../../protocols/bgp/index.ts'

/** The address family of an End-of-RIB marker; undefined for other UPDATE messages (RFC 4724 section 2). */
export function endOfRib({ withdrawn, attributes, nlri }: Update): Family | undefined {
  if (withdrawn.length > 0 || nlri.length > 0 || attributes.length > 1) return undefined
  const only = attributes[0]
  if (only === undefined) return 'ipv4'
  return only.kind === 'mp unreach' && only.nlri.length === 0 ? only.family : undefined
}
