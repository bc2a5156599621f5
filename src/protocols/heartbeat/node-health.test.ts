import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { NodeReport } from '../../core/announcement/index.ts'
import { aReport } from '../../testing/speaker/reports.ts'
import { decodeHealth, decodeHeartbeat, encodeHealth, encodeHeartbeat, type Heartbeat } from './index.ts'

const REPORT = aReport()
const PACKET: Heartbeat = {
  node: 'a',
  boot: 1n,
  receiverBoot: 2n,
  sequence: 3,
  intervalMs: 50,
  joining: false,
  leaving: false,
  respond: false,
  missing: [],
  interfaces: ['eth0'],
}

const CASES: [entries: string, report: Partial<NodeReport>][] = [
  [':=0 :@0 :confirmed', {}],
  [':=0 :@0 :confirmed :noapi', { outdated: true }],
  [':31000 :=0 :@0 :assumed :cordon', { forwarding: 'assumed', failingPorts: [31000], drainCordoned: true }],
  [':!tor :=0 :@0 :confirmed :portless', { portless: true, downPeers: ['tor'] }],
  [':=0 :@0 :confirmed :proxy', { runsKubeProxy: true }],
  [':=0 :@0+1c0000210 :confirmed', { addresses: ['192.0.2.16'] }],
  [':confirmed', { subnets: 'unknown', addresses: 'unknown' }],
  [':=0+1c00002+1c6 :=13364 :@0 :confirmed', { subnets: ['192.0.2.0/24', '198.51.100.0/24'] }],
  [':=0*120010db800 :=1000000+215 :@0 :confirmed', { subnets: ['2001:db8::/64', '10.128.0.0/9'] }],
]
for (const [entries, change] of CASES)
  test(`the report ${entries} travels among the interfaces`, () => {
    const packet = { ...PACKET, report: { ...REPORT, ...change } }
    const bytes = encodeHeartbeat({ ...PACKET, interfaces: [...entries.split(' '), 'eth0'] })
    assert.deepEqual(encodeHeartbeat(packet), bytes)
    assert.deepEqual(decodeHeartbeat(bytes), packet)
  })

test('a report that is not complete yet has no entries for subnets and addresses', () => {
  const report = { forwarding: 'confirmed', failingPorts: [], drainCordoned: false } as const
  assert.deepEqual(encodeHealth({ interfaces: [], report }), [':confirmed'])
})

test('subnets of every length arrive', () => {
  for (let length = 8; length <= 128; length++) {
    const subnets = [`fd00::/${length}`, `0.0.0.0/${length % 33}`]
    const health = { interfaces: [], report: { ...REPORT, subnets } }
    assert.deepEqual(decodeHealth(encodeHealth(health)), health)
  }
})

test('entries of other releases are neither interfaces nor errors', () => {
  assert.deepEqual(decodeHealth([':=0', ':@0', ':api', ':confirmed', ':later', ':prefix', ':rec', 'eth0']), {
    interfaces: ['eth0'],
    report: REPORT,
  })
  assert.deepEqual(decodeHealth([':later']), { interfaces: [] })
})

for (const entries of [':=', ':=?', ':=1+1c00002', ':=0+', ':=0+0', ':=0+1xyz', ':=0+200000000', ':=0+10a :=0+10b'])
  test(`the malformed subnets ${entries} are unknown`, () => {
    assert.equal(decodeHealth([':confirmed', ...entries.split(' ')]).report?.subnets, 'unknown')
  })
