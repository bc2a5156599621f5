import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type NodeReport, peerTag } from '../../../core/announcement/index.ts'
import { interfacesIn, reportsIn, withReport } from './node-reports.ts'

const REPORT: NodeReport = { forwarding: 'assumed', failingPorts: [31000], drainCordoned: true }

function received(interfaces: string[], report: NodeReport | undefined) {
  const published = new Map([['a', new Set(withReport(interfaces, report))]])
  return { interfaces: [...interfacesIn(published).get('a')!].sort(), report: reportsIn(published).get('a') }
}

const names = (count: number) => Array.from({ length: count }, (_, i) => `interface-${1000 + i}`)

test('interfaces and report arrive apart, and a speaker without a report has none', () => {
  assert.deepEqual(withReport(['eth0'], REPORT), [':31000', ':assumed', ':cordon', ':prefix', 'eth0'])
  assert.deepEqual(received(['eth0'], REPORT), { interfaces: ['eth0'], report: REPORT })
  assert.deepEqual(received(['eth0'], undefined), { interfaces: ['eth0'], report: undefined })
})

test('a speaker of an earlier release does not say that it knows prefixes from a link', () => {
  assert.equal(reportsIn(new Map([['a', new Set([':confirmed'])]])).get('a')?.ignoresLinkPrefix, true)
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
