/** Answers of DHCP servers, for one client. */
import assert from 'node:assert/strict'
import { dhcpLeaseStatus, parseDhcpLease } from '../../src/api/index.ts'
import { type Address, type Mac, parseAddress } from '../../src/core/ip/index.ts'
import { DecodeError } from '../../src/protocols/bytes/index.ts'
import { decodeDhcpFrame, type Event, encodeDhcpFrame, IDLE, type State, step } from '../../src/protocols/dhcp/index.ts'
import type { FakeRandom } from '../../src/testing/system/fake-random.ts'
import { below, countRefusals, oneOf, type Target } from './target.ts'

const CLIENT = { clientId: 'id', hostName: 'web', mac: '02:01:02:03:04:05' as Mac }
const SERVERS = ['192.0.2.1', '192.0.2.1', '192.0.2.2'].map(text => parseAddress(text)!)
const OFFERED = ['192.0.2.10', '192.0.2.10', '192.0.2.10', '198.51.100.1'].map(text => parseAddress(text)!)
/** The transaction of a client whose random numbers are all 0.5. */
const XID = 2 ** 31
const isAllowed = ({ value }: Address) => value >> 8n === OFFERED[0]!.value >> 8n

/** Fails on an error that is no DecodeError, a timer in the past, and a lease that is not allowed or not storable. */
export const dhcp: Target<{ read: number; refused: number; bound: number; lost: number }> = {
  goodPacket,
  start() {
    const counts = { read: 0, refused: 0, bound: 0, lost: 0 }
    let state: State = IDLE
    let now = 0
    const apply = (event: Event) => {
      const [next, effects] = step(state, event, {
        now,
        random: { next: () => 0.5 },
        client: CLIENT,
        objection: address => (isAllowed(address) ? undefined : { reason: 'OutsidePool', message: '' }),
        suggestion: () => undefined,
      })
      state = next
      for (const effect of effects) {
        if (effect.kind === 'send') decodeDhcpFrame(encodeDhcpFrame(effect.message, CLIENT.mac, effect.to))
        if (effect.kind === 'lost') counts.lost++
        if (effect.kind !== 'acquired' && effect.kind !== 'renewed') continue
        const { binding } = effect
        counts.bound++
        assert.ok(isAllowed(binding.address))
        assert.ok(binding.renewedAt < binding.renewAt && binding.renewAt < binding.expiresAt)
        const stored = parseDhcpLease({ metadata: { name: '' }, status: dhcpLeaseStatus({ binding }) })
        assert.deepEqual(stored.binding, binding)
      }
    }
    return {
      receive(bytes, how) {
        if (state.at === 'idle') apply({ kind: 'start' })
        else if (how < 64 || state.at === 'bound') {
          now = Math.max(now, state.timeoutAt)
          apply({ kind: 'timeout' })
          assert.ok(!('timeoutAt' in state) || state.at === 'bound' || state.timeoutAt > now, 'a timer in the past')
        }
        countRefusals(counts, DecodeError, () => apply({ kind: 'message', ...decodeDhcpFrame(bytes) }))
      },
      end: () => counts,
    }
  },
}

function goodPacket(random: FakeRandom): Uint8Array {
  const seconds = () => oneOf([undefined, 0, below(30, random), 600, 600, 0xffffffff], random)
  const message = {
    type: oneOf(['offer', 'ack', 'ack', 'nak'] as const, random),
    xid: XID,
    broadcast: true,
    ...CLIENT,
    yourAddress: oneOf(OFFERED, random),
    server: oneOf(SERVERS, random),
    leaseSeconds: seconds(),
    renewSeconds: seconds(),
    rebindSeconds: seconds(),
    text: 'no',
  }
  return encodeDhcpFrame(message, '02:00:00:00:00:01' as Mac)
}
