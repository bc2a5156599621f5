import assert from 'node:assert/strict'
import { test } from 'node:test'
import { levelOf, type NodeReport } from '../../core/announcement/index.ts'
import { decodeHealth, decodeHeartbeat, encodeHealth, encodeHeartbeat, type Heartbeat } from './index.ts'

const REPORT: NodeReport = { forwarding: 'confirmed', failingPorts: [], drainCordoned: false }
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
  [':confirmed :prefix', { ignoresStatusRecords: true }],
  [':31000 :assumed :cordon :prefix :rec', { forwarding: 'assumed', failingPorts: [31000], drainCordoned: true }],
  [':!tor :confirmed :portless :prefix :rec', { portless: true, downPeers: ['tor'] }],
  [':confirmed :prefix :proxy :rec', { runsKubeProxy: true }],
  [':=0 :confirmed :prefix :rec', { subnets: [] }],
  [':@0 :confirmed :prefix :rec', { addresses: [] }],
  [':@0+1c0000210 :confirmed :prefix :rec', { addresses: ['192.0.2.16'] }],
  [':=? :confirmed :prefix :rec', { subnets: 'unknown' }],
  [':=0+1c00002+1c6 :=13364 :confirmed :prefix :rec', { subnets: ['192.0.2.0/24', '198.51.100.0/24'] }],
  [':=0*120010db800 :=1000000+215 :confirmed :prefix :rec', { subnets: ['2001:db8::/64', '10.128.0.0/9'] }],
]
for (const [entries, change] of CASES)
  test(`the report ${entries} travels among the interfaces`, () => {
    const packet = { ...PACKET, report: { ...REPORT, ...change } }
    const bytes = encodeHeartbeat({ ...PACKET, interfaces: [...entries.split(' '), 'eth0'] })
    assert.deepEqual(encodeHeartbeat(packet), bytes)
    assert.deepEqual(decodeHeartbeat(bytes), packet)
  })

/** What each release sends about a healthy node without subnets. */
const RELEASES = {
  'no report': 'eth0',
  '0.1.0': ':confirmed :prefix eth0',
  '0.2.0': ':=0 :confirmed :prefix eth0',
  '0.3.0': ':=0 :confirmed :prefix :rec eth0',
  '0.4.0': ':=0 :@0 :confirmed :prefix :rec eth0',
  '0.5.0': ':=0 :@0 :api :confirmed :prefix :rec eth0',
}
for (const [level, entries] of Object.entries(RELEASES))
  test(`the level of ${entries} is ${level}`, () => {
    assert.equal(levelOf(decodeHealth(entries.split(' ')).report), level)
  })

test('subnets of every length arrive', () => {
  for (let length = 8; length <= 128; length++) {
    const subnets = [`fd00::/${length}`, `0.0.0.0/${length % 33}`]
    const health = { interfaces: [], report: { ...REPORT, subnets } }
    assert.deepEqual(decodeHealth(encodeHealth(health)), health)
  }
})

test('entries of later releases are neither interfaces nor errors', () => {
  assert.deepEqual(decodeHealth([':confirmed', ':later', ':prefix', ':rec', 'eth0']), {
    interfaces: ['eth0'],
    report: REPORT,
  })
  assert.deepEqual(decodeHealth([':later']), { interfaces: [] })
})

for (const entries of [':=', ':=1+1c00002', ':=0+', ':=0+0', ':=0+1xyz', ':=0+200000000', ':=0+10a :=0+10b'])
  test(`the malformed subnets ${entries} are unknown`, () => {
    assert.equal(decodeHealth([':confirmed', ...entries.split(' ')]).report?.subnets, 'unknown')
  })
