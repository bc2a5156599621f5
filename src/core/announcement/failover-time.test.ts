import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aClusterState, aService, NODES } from '../../testing/speaker/cluster-state.ts'
import { aReport } from '../../testing/speaker/reports.ts'
import type { Service } from '../kubernetes/service.ts'
import { type Admitted, admit, explainLayer2, Layer2Planner, type SilentNode, whyWaitOutPause } from './index.ts'

const KEEPING = aReport({ keepsConnections: true })
const withPort = (protocol: string, port: number) => aService({ ports: [{ protocol, port }] })

for (const [what, services, keeping, code] of [
  ['TCP', [aService()], 'ab', undefined],
  ['DNS', [withPort('TCP', 53), withPort('UDP', 53)], 'ab', undefined],
  ['UDP', [withPort('UDP', 443)], 'ab', 'portNotKept'],
  ['SCTP on the port of DNS', [withPort('SCTP', 53)], 'ab', 'portNotKept'],
  ['UDP of a second Service', [aService(), withPort('UDP', 443)], 'ab', 'portNotKept'],
  ['affinity of a second Service', [aService(), aService({ hasAffinity: true })], 'ab', 'sessionAffinity'],
  ['an owner that keeps nothing', [aService()], 'b', 'connectionsNotKept'],
  ['a successor that keeps nothing', [aService()], 'a', 'connectionsNotKept'],
] as const)
  test(`an address with ${what} ${code ? 'waits out a pause' : 'moves at once'}`, () => {
    const reportOf = (node: string) => (keeping.includes(node) ? KEEPING : aReport())
    assert.equal(whyWaitOutPause({ services, nodes: ['a', 'b'], reportOf })?.code, code)
  })

const PLAIN = aClusterState()
const [FIRST, SECOND, LAST] = explainLayer2(PLAIN.service, PLAIN).order as [string, string, string]

/** All nodes but `notKeeping` keep connections. */
function reportsOf(nodes: readonly string[], notKeeping?: string) {
  return new Map(nodes.map(node => [node, node === notKeeping ? aReport() : KEEPING]))
}

/** The decisions while one node is silent. */
function whileSilent(silent: string, last: Partial<SilentNode>, others: Service[] = [], notKeeping?: string) {
  const members = NODES.filter(node => node !== silent)
  const state = {
    ...aClusterState({ members, others }),
    reports: reportsOf(members, notKeeping),
    silentNodes: new Map([[silent, { report: aReport(), interfaces: undefined, wasHeld: false, ...last }]]),
  }
  const planner = new Layer2Planner(state)
  return (node: string) => planner.decide(admit(state.service, state.config) as Admitted, node)
}

test('the winner says for which node it waits and why, and prepares the takeover', () => {
  const { announces, reasons, standbyFor } = whileSilent(FIRST, {})(SECOND)
  assert.deepEqual([announces, standbyFor], [false, { owner: FIRST, waitsOutPause: true }])
  assert.equal(
    reasons()[0].message,
    `node ${FIRST} keeps the address until it has been silent for 4 s: ` +
      `no node agent keeps connections on node ${FIRST}`,
  )
})

test('an address waits if its successor keeps no connections, and not for the sake of a third node', () => {
  const { announces, reasons, standbyFor } = whileSilent(FIRST, { report: KEEPING }, [], SECOND)(SECOND)
  assert.deepEqual([announces, standbyFor], [false, { owner: FIRST, waitsOutPause: true }])
  assert.match(reasons()[0].message, new RegExp(`no node agent keeps connections on node ${SECOND}$`))
  assert.ok(whileSilent(FIRST, { report: KEEPING }, [], LAST)(SECOND).announces)
})

for (const [role, notKeeping, waitsOutPause] of [
  ['the owner', FIRST, true],
  ['the successor', SECOND, true],
  ['a third node', LAST, false],
] as const)
  test(`a prepared takeover ${waitsOutPause ? 'waits' : 'does not wait'} if ${role} keeps no connections`, () => {
    const state = { ...PLAIN, reports: reportsOf(NODES, notKeeping) }
    const { standbyFor } = new Layer2Planner(state).decide(admit(state.service, state.config) as Admitted, SECOND)
    assert.deepEqual(standbyFor, { owner: FIRST, waitsOutPause })
  })

test('no other node takes the waiting address for an unanswered one', () => {
  assert.equal(whileSilent(FIRST, {})(LAST).losesElection, false)
  assert.equal(whileSilent(FIRST, { report: KEEPING })(LAST).losesElection, true)
})

test('the Services that share an address wait together', () => {
  assert.ok(whileSilent(FIRST, { report: KEEPING })(SECOND).announces)
  const sharer = aService({ name: 'quic', ports: [{ protocol: 'UDP', port: 443 }] })
  assert.ok(!whileSilent(FIRST, { report: KEEPING }, [sharer])(SECOND).announces)
})

test('nobody waits for a silent node that did not have the address', () => {
  assert.ok(whileSilent(SECOND, {})(FIRST).announces)
  assert.ok(whileSilent(FIRST, { wasHeld: true })(SECOND).announces)
  assert.ok(whileSilent(FIRST, { report: aReport({ forwarding: 'failed' }) })(SECOND).announces)
})
