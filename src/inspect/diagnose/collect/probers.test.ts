import assert from 'node:assert/strict'
import { test } from 'node:test'
import { answeredBy, aView, BY_BGP, byNode, IP, probed, VIEWS } from '../../../testing/inspect/diagnosis.ts'
import { clientRoutes, hostsToPing, probersFor, routerRoutes } from './probers.ts'

const { answers } = probed().probes
const unanswered = probed(byNode(() => ({ neighbors: [answeredBy()] }))).probes.answers
const TO_OWNER = ['n2', 'n3'].map(from => [from, [{ via: IP, through: 'n1' }]])

test('twelve nodes probe, and those that announce are among them', () => {
  const others = Array.from({ length: 20 }, (_, index) => aView(`other${index}`))
  const probers = probersFor([...others, aView('n1', { layer2: true }), aView('n2', { bgp: true })])
  assert.deepEqual([probers.slice(0, 3), probers.length], [['n1', 'n2', 'other0'], 12])
})

test('by layer 2 two other nodes play the client, if the address is answered', () => {
  assert.deepEqual([...clientRoutes(VIEWS, answers)], TO_OWNER)
  const dual = probed({
    n2: { neighbors: [answeredBy('n1'), { ...answeredBy(), ip: 'fd00::1' }] },
    n3: { neighbors: [answeredBy()] },
  })
  assert.deepEqual([...clientRoutes(VIEWS, dual.probes.answers)], TO_OWNER)
  assert.deepEqual([...clientRoutes(VIEWS, unanswered)], [])
  assert.deepEqual([...clientRoutes(VIEWS, answers.slice(0, 1))], [])
})

test('they do so also if the speaker of the owner cannot be queried', () =>
  assert.deepEqual([...clientRoutes(VIEWS.slice(1), answers.slice(1))], TO_OWNER))

test('by BGP they send to the internal address of each announcing node', () => {
  const nodes = ['n1', 'n2', 'n3', 'n4'].map((name, index) => ({
    metadata: { name },
    status: {
      addresses: [
        { type: 'Hostname', address: name },
        { type: 'InternalIP', address: `192.0.2.${index + 1}` },
      ],
    },
  }))
  const views = [aView('n1'), aView('n3', { bgp: true }), aView('n4', { bgp: true })]
  const routes = [
    { via: '192.0.2.3', through: 'n3' },
    { via: '192.0.2.4', through: 'n4' },
  ]
  assert.deepEqual(
    [...clientRoutes(views, answers.slice(1), nodes)],
    [
      ['n2', routes],
      ['n3', routes.slice(1)],
    ],
  )
})

test('the gateway is pinged for an address outside its subnet too, unless the advertisement names interfaces', () => {
  const reach = [{ to: 'default' as const, address: '198.51.100.1', interface: 'eth0', gateway: '192.0.2.1' }]
  const pinged = (onLink: boolean, interfaces: 'all' | string[]) => {
    const view = aView('n1', { layer2: true })
    const verdict = { ...view.verdict!, layer2: { ...view.verdict!.layer2, interfaces } }
    const answer = { ...answers[0]!, neighbors: [{ ...answeredBy(), onLink }], reach }
    return hostsToPing(answer, undefined, [{ ...view, verdict }])
  }
  assert.deepEqual([pinged(true, ['eth0']), pinged(false, 'all')], [['192.0.2.1'], ['192.0.2.1']])
  assert.deepEqual(pinged(false, ['vlan20']), [])
})

test('a router is tested if FRR has the session, whatever frr-k8s has last reported', () => {
  const address = '192.0.2.1'
  const sessions = [{ peer: 'tor', address, state: 'active', mayBeOld: true, notSent: [] }]
  const views = [{ ...aView('n1', { bgp: true }), sessions }]
  const reaching = [{ ...answers[0]!, reach: [{ to: 'router' as const, address, interface: 'eth0' }] }]
  const senders = (state: string) => [
    ...routerRoutes(views, reaching, [BY_BGP.peer], [{ node: 'n1', sessions: [{ address, vrf: '', state }] }]).keys(),
  ]
  assert.deepEqual([senders('established'), senders('active')], [['n1'], []])
})

test('a client is pinged, and with layer 2 also the gateway behind which it is', () => {
  const client = '198.51.100.7'
  const pinged = (view: (typeof VIEWS)[number], gateway?: string) => {
    const reach = [{ to: 'client' as const, address: client, interface: 'eth0', gateway }]
    return hostsToPing({ ...answers[0]!, neighbors: [answeredBy()], reach }, client, [view])
  }
  assert.deepEqual(pinged(aView('n1', { layer2: true }), '192.0.2.1'), [client, '192.0.2.1'])
  assert.deepEqual(pinged(aView('n1', { layer2: true })), [client])
  assert.deepEqual(pinged(aView('n1', { bgp: true }), '192.0.2.1'), [client])
})

test('an interim owner pings nobody, because the replies go to the node whose speaker is absent', () => {
  const view = aView('n1', { layer2: true })
  const interim = { ...view, verdict: { ...view.verdict!, role: 'Interim' as const } }
  assert.deepEqual(hostsToPing(answers[0]!, '198.51.100.7', [interim]), [])
})
