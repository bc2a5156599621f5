/** Router Advertisements with prefixes, for the code that follows the prefix of a link. */
import assert from 'node:assert/strict'
import { formatNetwork, LAST_HOST_PART } from '../../src/core/link-prefix/index.ts'
import { DecodeError } from '../../src/protocols/bytes/index.ts'
import { CONFIRM_EVERY_MS, decodeRouterFrame, MAX_PREFIXES, PrefixDiscovery } from '../../src/protocols/ndp/index.ts'
import { type Advertised, advertisementOf } from '../../src/testing/controller/link-prefix.ts'
import type { FakeRandom } from '../../src/testing/system/fake-random.ts'
import { withChecksum } from './ndp.ts'
import { OUR_LINK_LOCAL, OUR_MAC } from './responder.ts'
import { below, countRefusals, oneOf, type Target } from './target.ts'

const LIFETIMES = [0, 1, 30, 7200, 0xffffffff]

/**
 * Fails if an error is not a DecodeError, if a prefix is believed that its router has sent only once or that is no
 * /64, if the list grows without limit, or if solicitations come too often.
 */
export const prefixes: Target<{ read: number; refused: number; maxListed: number }> = {
  goodPacket,
  start() {
    const discovery = new PrefixDiscovery({ mac: OUR_MAC, address: OUR_LINK_LOCAL.value }, 0)
    const counts = { read: 0, refused: 0, maxListed: 0 }
    /** By router and prefix: in how many advertisements it was. */
    const sent = new Map<string, number>()
    let nowMs = 0
    let solicitedMs = Number.NEGATIVE_INFINITY
    return {
      receive(packet, how) {
        const frame = how % 8 === 7 ? packet : withChecksum(packet)
        nowMs += 10 * how
        countRefusals(counts, DecodeError, () => {
          discovery.receive(frame, nowMs)
          for (const key of keysIn(frame)) sent.set(key, (sent.get(key) ?? 0) + 1)
        })
        if (discovery.tick(nowMs).length > 0) {
          assert.ok(nowMs >= solicitedMs + CONFIRM_EVERY_MS, 'a solicitation came too soon')
          solicitedMs = nowMs
        }
        for (const { router, network } of discovery.prefixes) {
          assert.equal(network & LAST_HOST_PART, 0n)
          assert.ok(sent.get(`${router} ${network}`)! > 1, `${formatNetwork(network)} was advertised only once`)
        }
        counts.maxListed = Math.max(counts.maxListed, discovery.prefixes.length)
        assert.ok(counts.maxListed <= MAX_PREFIXES, `${counts.maxListed} prefixes`)
      },
      end: () => counts,
    }
  },
}

function keysIn(frame: Uint8Array): Set<string> {
  const { source, message } = decodeRouterFrame(frame)
  const options = message.kind === 'router advertisement' ? (message.prefixes ?? []) : []
  return new Set(options.map(({ network }) => `${source} ${network}`))
}

function goodPacket(random: FakeRandom): Uint8Array {
  const option = (): Advertised => [
    `2001:db8:${below(8, random)}::/${oneOf([64, 64, 64, 48], random)}`,
    oneOf(LIFETIMES, random),
    oneOf(LIFETIMES, random),
  ]
  return advertisementOf(Array.from({ length: below(6, random) }, option), `fe80::${1 + below(3, random)}`)
}
