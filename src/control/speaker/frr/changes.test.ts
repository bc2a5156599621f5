import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parsePrefix } from '../../../core/ip/index.ts'
import { aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { updateBetween, withdraws } from './changes.ts'
import { type FrrSettings, frrConfig } from './config.ts'
import { SequenceNumbers } from './sequence.ts'

const SETTINGS: FrrSettings = { hostname: 'n', logLevel: 'errors', peers: [aBgpPeer()], bfdProfiles: [], extras: '' }

/** Configurations that follow one another; `203.0.113.7/32 64500:1` is a route with a community. */
function configs() {
  const numbers = new SequenceNumbers()
  return (routes: readonly string[], change: Partial<FrrSettings> = {}) => {
    const parsed = routes.map(text => {
      const [prefix = '', community] = text.split(' ')
      const parts = community?.split(':').map(Number) as [number, number] | undefined
      const communities = parts ? [{ kind: 'standard', parts } as const] : []
      return { prefix: parsePrefix(prefix)!, attributes: { communities } }
    })
    return frrConfig({ ...SETTINGS, ...change }, () => parsed, numbers)
  }
}
const network = (line: string) => [
  'router bgp 64500',
  ' address-family ipv4 unicast',
  `  ${line}`,
  ' exit-address-family',
  'exit',
]

test('a new route changes one line of the filters, and the network comes after it', () => {
  const config = configs()
  const before = config(['203.0.113.7/32', '203.0.113.9/32'])
  assert.deepEqual(updateBetween(before, config(['203.0.113.7/32', '203.0.113.8/32', '203.0.113.9/32'])), [
    'configure terminal',
    'ip prefix-list 192.0.2.1-allowed-ipv4 seq 3 permit 203.0.113.8/32',
    ...network('network 203.0.113.8/32'),
    'end',
  ])
})

test('a withdrawn route leaves the others as they are, and its number is used again', () => {
  const config = configs()
  const before = config(['203.0.113.7/32', '203.0.113.8/32'])
  const after = config(['203.0.113.8/32'])
  const gone = 'no ip prefix-list 192.0.2.1-allowed-ipv4 seq 1 permit 203.0.113.7/32'
  const commands = ['configure terminal', gone, ...network('no network 203.0.113.7/32'), 'end']
  assert.deepEqual(updateBetween(before, after), commands)
  assert.ok(withdraws(before, after))
  const next = config(['203.0.113.8/32', '203.0.113.9/32'])
  assert.ok(!withdraws(after, next))
  assert.equal(updateBetween(after, next)?.[1], 'ip prefix-list 192.0.2.1-allowed-ipv4 seq 1 permit 203.0.113.9/32')
})

test('FRR is asked to re-evaluate routes that stay and get other attributes', () => {
  const config = configs()
  const commands = updateBetween(config(['203.0.113.7/32']), config(['203.0.113.7/32 64500:1'])) ?? []
  assert.deepEqual(commands.slice(-2), ['end', 'clear bgp * soft out'])
  assert.ok(commands.includes(' set community 64500:1 additive'))
  const entry = 'route-map 192.0.2.1-out permit 1'
  assert.ok(commands.indexOf(`no ${entry}`) < commands.indexOf(entry))
  const red = { peers: [aBgpPeer({ vrf: 'red' })] }
  const inVrf = updateBetween(config(['203.0.113.7/32'], red), config(['203.0.113.7/32 64500:1'], red))
  assert.equal(inVrf?.at(-1), 'clear bgp vrf red * soft out')
})

for (const [what, change] of Object.entries({
  'another peer': { peers: [aBgpPeer(), aBgpPeer({ name: 'b', vrf: 'red' })] },
  'no peer': { peers: [] },
  'a timer': { peers: [aBgpPeer({ connectMs: 1000 })] },
  extras: { extras: 'ip prefix-list mine seq 5 permit 10.0.0.0/8\nrouter bgp 64500' },
  'the log level': { logLevel: 'debugging' },
}))
  test(`${what} takes a reload`, () => {
    const config = configs()
    assert.equal(updateBetween(config([]), config([], change)), undefined)
  })
