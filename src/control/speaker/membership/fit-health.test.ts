import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type NodeReport, peerTag } from '../../../core/announcement/index.ts'
import { parseMac } from '../../../core/ip/index.ts'
import { aReport } from '../../../testing/speaker/reports.ts'
import { fitHealth } from './fit-health.ts'
import { readMeta, writeMeta } from './meta.ts'

const MACS = [1, 2, 3].map(last => parseMac(`02:00:00:00:00:0${last}`)!)
const REPORT = aReport({
  forwarding: 'assumed',
  failingPorts: [31000],
  drainCordoned: true,
  subnets: 'unknown',
  addresses: 'unknown',
})

function received(interfaces: string[], report: NodeReport | undefined) {
  const health = fitHealth({ interfaces, report })
  const status = { ...health, joining: false, stable: true, fast: true, heartbeats: true, macs: MACS }
  const meta = readMeta(writeMeta(status))
  assert.deepEqual([meta.interfaces, meta.report], [health.interfaces, health.report], 'all speakers see the same')
  if (Array.isArray(meta.report?.subnets)) assert.deepEqual(meta.macs, MACS)
  return { interfaces: meta.interfaces, report: meta.report }
}

const names = (count: number) => Array.from({ length: count }, (_, i) => `interface-${1000 + i}`)

test('interfaces and report arrive apart, and a speaker without a report has none', () => {
  assert.deepEqual(received(['eth0'], REPORT), { interfaces: ['eth0'], report: REPORT })
  assert.deepEqual(received(['eth0'], undefined), { interfaces: ['eth0'], report: undefined })
})

test('if there is little room, the ports are left out first', () => {
  const many = { ...REPORT, failingPorts: Array.from({ length: 100 }, (_, i) => 31000 + i) }
  assert.equal(received([], many).report?.failingPorts.length, 16)
  assert.deepEqual(received(names(28), many), { interfaces: names(28), report: { ...REPORT, failingPorts: [] } })
})

test('a missing health port and peers without a session arrive, and many peers count as all', () => {
  const report: NodeReport = { ...REPORT, portless: true, downPeers: ['1', 'the-top-of-rack-router'].map(peerTag) }
  assert.deepEqual(received(['eth0'], report), { interfaces: ['eth0'], report })
  assert.deepEqual(received([], { ...REPORT, downPeers: [...'abcde'] }).report?.downPeers, ['*'])
})

for (const [most, subnetsOf] of [
  [18, (i: number) => [`10.0.${i}.0/24`]],
  [5, (i: number) => [`10.0.${i}.0/24`, `2001:db8:${i + 1}::/64`]],
] as const)
  test(`${most} networks like ${subnetsOf(0)} fit beside any report, and more are unknown`, () => {
    const networks = (count: number) => Array.from({ length: count }, (_, i) => subnetsOf(i)).flat()
    const failingPorts = Array.from({ length: 16 }, (_, i) => 31000 + i)
    const longest: NodeReport = { ...REPORT, portless: true, failingPorts, downPeers: names(4).map(peerTag) }
    for (const report of [REPORT, longest]) {
      const arrived = (count: number) =>
        received([], { ...report, subnets: networks(count), addresses: [] }).report?.subnets
      assert.deepEqual([most, most + 1, 200].map(arrived), [networks(most), 'unknown', 'unknown'])
    }
  })

test('addresses arrive, and too many become unknown without taking the room of subnets', () => {
  const report: NodeReport = { ...REPORT, subnets: ['192.0.2.0/24'], addresses: ['192.0.2.5', '2001:db8::5'] }
  assert.deepEqual(received(['eth0'], report).report, report)
  const addresses = Array.from({ length: 20 }, (_, i) => `192.0.2.${i}`)
  assert.deepEqual(received(['eth0'], { ...report, addresses }).report, { ...report, addresses: 'unknown' })
})
