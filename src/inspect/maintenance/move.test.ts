import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aSituation, HEALTHY, type Sketch } from '../../testing/inspect/maintenance.ts'
import { moveProgress, whyNotMovable } from './index.ts'

const KEY = 'default/web'
const WEB = { name: 'web', ip: '10.0.0.1', prefers: 'n3' }
const OLDER = { name: 'dns', ip: '10.0.0.1', created: '2025-01-01T00:00:00Z' }

const refusals: [Partial<Sketch>, RegExp][] = [
  [{ services: [] }, /^there is no Service default\/web$/],
  [{ services: [{ ...WEB, ip: '192.0.2.9' }] }, /no single pool contains 192.0.2.9/],
  [{ mode: 'bgp' }, /announced by BGP only/],
  [{ services: [{ ...WEB, localOn: ['n1'] }] }, /node n3 cannot announce it: .* no endpoint on node n3 can serve$/],
  [{ drained: ['n3'] }, /node n3 cannot announce it: .* is labelled metallb.io\/drain$/],
  [{ view: { members: ['n1', 'n2'] } }, /node n3 cannot announce it: Node n3: no live speaker/],
  [{ services: [WEB, { ...OLDER, prefers: 'n2' }] }, /with an older Service: Service default\/dns .* n2 is preferred/],
]
for (const [sketch, why] of refusals)
  test(`a move is refused: ${why.source}`, () =>
    assert.match(whyNotMovable(KEY, 'n3', aSituation({ services: [WEB], ...sketch })) ?? 'allowed', why))

test('beside speakers of upstream a move is refused, unless the node is the owner anyway', () => {
  const refusals = ['n1', 'n2', 'n3'].flatMap(prefers => {
    return whyNotMovable(KEY, prefers, aSituation({ services: [{ ...WEB, prefers }], view: { reports: {} } })) ?? []
  })
  assert.equal(refusals.length, 2)
  for (const refusal of refusals) assert.match(refusal, /^the speakers ignore a preferred node/)
})

test('a move takes the Services with the same address along, and waits for all of them', () => {
  const services = [WEB, OLDER]
  const before = aSituation({ services, announces: { n1: ['web', 'dns'] } })
  const progress = (announces: Sketch['announces']) =>
    moveProgress(KEY, 'n3', before, aSituation({ services, announces }))
  const half = progress({ n1: ['dns'], n3: ['web'] })
  assert.deepEqual(
    half.moves.map(({ service, from, to }) => `${service} ${from} ${to}`),
    ['default/dns n1 n3', 'default/web n1 n3'],
  )
  assert.deepEqual(half.outcome, { kind: 'waiting', message: '1 Service to move: default/dns (on n1)' })
  assert.equal(progress({ n3: ['web', 'dns'] }).outcome.kind, 'done')
})

test('a move fails if the node fails meanwhile', () => {
  const now = aSituation({ services: [WEB], view: { members: ['n1', 'n2'] } })
  assert.equal(moveProgress(KEY, 'n3', aSituation({ services: [WEB] }), now).outcome.kind, 'blocked')
})

test('a Service of another class cannot be moved', () => {
  const view = { options: { ignoreExcludeLb: false, lbClass: 'edge' } }
  const now = aSituation({ services: [{ name: 'outside', ip: '192.0.2.9' }, WEB], view })
  assert.equal(whyNotMovable(KEY, 'n3', now), 'Service default/web is for another load balancer')
})

test('the preference of a Service without a valid address can be removed', () => {
  const now = aSituation({ services: [{ ...WEB, ip: '192.0.2.9' }] })
  const message = 'Service default/web is announced by layer 2 from no node'
  assert.deepEqual(moveProgress(KEY, undefined, now, now).outcome, { kind: 'done', message })
})

test('a move names the silent agent that keeps the address in place, unless the owner is drained', () => {
  const reports = { n1: HEALTHY, n2: HEALTHY, n3: { ...HEALTHY, isAgentSilent: true as const } }
  const messageOf = (drained: string[]) => {
    const now = aSituation({ services: [WEB], announces: { n1: ['web'] }, view: { reports }, drained })
    return moveProgress(KEY, 'n3', now, now).outcome.message
  }
  assert.match(messageOf([]), /^the node agent on n3 to answer, because .* default\/web \(on n1\)$/)
  assert.equal(messageOf(['n1']), '1 Service to move: default/web (on n1)')
})
