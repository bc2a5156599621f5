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

/** Speakers of 0.8.0 elect with all rules only beside reports that have `:=`, `:@`, `:rec`, and `:api` or `:noapi`. */
const CASES: [entries: string, report: Partial<NodeReport>][] = [
  [':=0 :@0 :api :confirmed :rec', {}],
  [':=0 :@0 :confirmed :noapi :rec', { outdated: true }],
  [':31000 :=0 :@0 :api :assumed :cordon :rec', { forwarding: 'assumed', failingPorts: [31000], drainCordoned: true }],
  [':!tor :=0 :@0 :api :confirmed :portless :rec', { portless: true, downPeers: ['tor'] }],
  [':=0 :@0 :api :confirmed :proxy :rec', { runsKubeProxy: true }],
  [':=0 :@0+1c0000210 :api :confirmed :rec', { addresses: ['192.0.2.16'] }],
  [':=? :@? :api :confirmed :rec', { subnets: 'unknown', addresses: 'unknown' }],
  [':=0+1c00002+1c6 :=13364 :@0 :api :confirmed :rec', { subnets: ['192.0.2.0/24', '198.51.100.0/24'] }],
  [':=0*120010db800 :=1000000+215 :@0 :api :confirmed :rec', { subnets: ['2001:db8::/64', '10.128.0.0/9'] }],
]
for (const [entries, change] of CASES)
  test(`the report ${entries} travels among the interfaces`, () => {
    const packet = { ...PACKET, report: { ...REPORT, ...change } }
    const bytes = encodeHeartbeat({ ...PACKET, interfaces: [...entries.split(' '), 'eth0'] })
    assert.deepEqual(encodeHeartbeat(packet), bytes)
    assert.deepEqual(decodeHeartbeat(bytes), packet)
  })

test('a report that is not complete yet still has the entries that 0.8.0 looks for', () => {
  const report = { forwarding: 'confirmed', failingPorts: [], drainCordoned: false } as const
  assert.deepEqual(encodeHealth({ interfaces: [], report }), [':=?', ':@?', ':api', ':confirmed', ':rec'])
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

for (const entries of [':=', ':=1+1c00002', ':=0+', ':=0+0', ':=0+1xyz', ':=0+200000000', ':=0+10a :=0+10b'])
  test(`the malformed subnets ${entries} are unknown`, () => {
    assert.equal(decodeHealth([':confirmed', ...entries.split(' ')]).report?.subnets, 'unknown')
  })
