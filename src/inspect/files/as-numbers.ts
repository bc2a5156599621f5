/** Routers write an AS number as `65001.10` (asdot, RFC 5396). YAML reads that as 65001.1, so only the text has it. */
import type { BGPPeerResource } from '../../api/index.ts'
import type { Finding } from '../../core/config/index.ts'

const HALF = 2 ** 16

/** Returns the peer with plain numbers, and adds a finding for each other one. `written` is the text of a field. */
export function withPlainAsNumbers(
  peer: BGPPeerResource,
  written: (path: string) => string,
  misread: Finding[],
): BGPPeerResource {
  let { spec } = peer
  for (const field of ['myASN', 'peerASN', 'localASN'] as const) {
    // Programs that write every number as a fraction mean 65001 by 65001.0, and so does the API server.
    if (spec?.[field] === undefined || Number.isInteger(spec[field])) continue
    const path = `spec.${field}`
    const [, high, low] = /^["']?(\d+)\.(\d+)["']?$/.exec(written(path)) ?? []
    if (!(Number(high) < HALF && Number(low) < HALF)) continue
    const plain = Number(high) * HALF + Number(low)
    const message = `${high}.${low} is in asdot notation, but it must be a plain number`
    misread.push({ path, message, hint: `write ${field}: ${plain}` })
    spec = { ...spec, [field]: plain }
  }
  return spec === peer.spec ? peer : { ...peer, spec }
}
