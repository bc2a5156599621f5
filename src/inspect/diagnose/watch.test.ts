import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { EndpointSliceResource, PodResource, ServiceResource } from '../../api/index.ts'
import type { ServiceView } from '../../speaker-api/index.ts'
import { aView, IP, VIEWS } from '../../testing/inspect/diagnosis.ts'
import { pod, service, slice, speakerPod } from '../../testing/kubernetes/cluster-objects.ts'
import { changesBetween, observe, summaryOfChanges } from './index.ts'
import { firstLines } from './watch.ts'

const view = (node: string, layer2: boolean, state = 'established'): ServiceView => {
  const row = { node, reasons: [] }
  return {
    node,
    speaker: { options: { ignoreExcludeLb: false, lbClass: '' }, held: [], interfaces: {} },
    configuration: { differs: [] },
    verdict: {
      layer2: { ...row, announces: layer2, interfaces: 'all', score: 0 },
      bgp: { ...row, announces: true, warnings: [], prefixes: [], peers: ['tor'] },
      announced: { bgp: [], layer2: [] },
    },
    sessions: [{ peer: 'tor', state, notSent: [] }],
  }
}
const at = (views: ServiceView[], changes: { slices?: object[]; restarts?: number; silent?: string[] } = {}) =>
  observe({
    service: service('web', '192.0.2.10') as ServiceResource,
    endpointSlices: (changes.slices ?? [slice('web', 'n1')]) as EndpointSliceResource[],
    pods: [
      pod('speaker', 's1', {
        containerStatuses: [{ name: 'speaker', restartCount: changes.restarts ?? 0 }],
      }) as PodResource,
    ],
    answers: { views, silent: (changes.silent ?? []).map(node => ({ node, error: 'no answer' })) },
  })
const texts = (...[before, after]: Parameters<typeof changesBetween>) =>
  changesBetween(before, after).map(({ text }) => text)

test('nothing changes', () => assert.deepEqual(texts(at([view('n1', true)]), at([view('n1', true)])), []))

test('another node announces, a session flaps, a speaker restarts', () => {
  const before = at([view('n1', true), view('n2', false)])
  const after = at([view('n1', false), view('n2', true, 'idle')], { restarts: 1 })
  assert.deepEqual(texts(before, after), [
    'n1, by layer 2, does not announce it',
    'n2, by layer 2, announces it',
    'the session of n2 with tor is idle',
    'container speaker of Pod s1 was restarted once',
  ])
  assert.deepEqual(summaryOfChanges(changesBetween(before, after)), [
    '2 nodes that began or ceased to announce',
    '1 BGP session that changed',
    '1 container of MetalLB that started or ended',
  ])
})

test('endpoints come and go', () => {
  const [one, none] = [at([]), at([], { slices: [] })]
  assert.deepEqual(texts(none, one), ['new endpoint 10.0.0.1 on n1 is ready'])
  assert.deepEqual(texts(one, none), ['endpoint 10.0.0.1 on n1 is gone'])
})

test('a speaker that does not answer says nothing about its decisions', () => {
  const [before, after] = [at([view('n1', true)]), at([], { silent: ['n1'] })]
  assert.deepEqual(texts(before, after), ['the speaker on n1 does not answer: no answer'])
})

test('the summary counts things, and starts with the kind that changed most often', () => {
  const changes = (['address', 'speakers', 'speakers'] as const).map(kind => ({ kind, thing: 'a', text: '' }))
  assert.deepEqual(summaryOfChanges(changes), [
    '1 speaker lost or found again (2 changes)',
    '1 Service whose address changed',
  ])
})

test('the Service loses its address, and is deleted with the Pod of a speaker', () => {
  const only = (resource?: object) =>
    observe({ service: resource as ServiceResource, endpointSlices: [], pods: [], answers: { views: [], silent: [] } })
  assert.deepEqual(texts(only(service('web')), at([], { slices: [] })), [
    'the Service has 192.0.2.10',
    'container speaker of Pod s1 was created',
  ])
  assert.deepEqual(texts(only(), only(service('web'))), ['the Service has no address'])
  assert.deepEqual(texts(at([], { slices: [] }), only()), [
    'the Service does not exist',
    'container speaker of Pod s1 is gone',
  ])
})

const seen = (views: ServiceView[]) =>
  observe({
    service: undefined,
    endpointSlices: [],
    pods: ['n1', 'n2', 'n3'].map(node => speakerPod(node) as PodResource),
    answers: { views, silent: [] },
  })

test('the former owner says why it has given the address up', () => {
  const drained = aView('n1', { layer2: { code: 'nodeDrained', message: 'the node is drained' } })
  assert.deepEqual(texts(seen(VIEWS), seen([drained, aView('n2', { layer2: true })])), [
    'n1, by layer 2, does not announce it: the node is drained',
    'n2, by layer 2, announces it: first',
  ])
})

test('a second node announces, because it has lost the owner', () => {
  const split = seen(VIEWS.with(1, aView('n2', { layer2: true, speaker: { members: ['n2', 'n3'] } })))
  assert.deepEqual(texts(seen(VIEWS), split), [
    'n2, by layer 2, announces it: first; it does not see the speakers on n1',
    'the address is announced by layer 2 from n1 and n2 at once',
  ])
  const changes = [...changesBetween(seen(VIEWS), split), ...changesBetween(split, seen(VIEWS))]
  assert.equal(changes.at(-1)?.text, 'the address is no longer announced by layer 2 from several nodes')
  assert.deepEqual(summaryOfChanges(changes), [
    '1 node that began or ceased to announce (2 changes)',
    '1 address that several nodes announced at once (2 changes)',
  ])
})

test('at first it names the speakers that do not answer, and without any it does not know who announces', () => {
  assert.deepEqual(firstLines(at([], { slices: [], silent: ['n1'] })), [
    'the Service has 192.0.2.10',
    'the speaker on n1 does not answer: no answer',
    'no speaker answers, so it is not known which nodes announce it',
  ])
})

test('at first it names only the nodes that announce, or says that there is none', () => {
  assert.deepEqual(firstLines(seen(VIEWS)).slice(1), ['n1, by layer 2, announces it'])
  assert.deepEqual(firstLines(seen([aView('n1')])).slice(1), ['no speaker that answers announces it'])
})

test('a speaker that answers for the first time, or again, says what it announces', () => {
  const after = at([view('n1', true), view('n2', false)])
  assert.deepEqual(texts(at([view('n2', false)]), after), [
    'the speaker on n1 answers: it announces the Service by layer 2 and BGP',
  ])
  assert.deepEqual(texts(at([view('n1', true)], { silent: ['n2'] }), after), [
    'the speaker on n2 answers: it announces the Service by BGP',
  ])
})

test('a second node answers for the address while its speaker is silent', () => {
  const answeredBy = (...answers: { mac: string; node?: string }[]) =>
    observe({
      service: undefined,
      endpointSlices: [],
      pods: [],
      answers: { views: [view('n2', true)], silent: [{ node: 'n1', error: 'no answer' }] },
      probes: [{ node: 'n2', requests: {}, neighbors: [{ ip: IP, interface: 'eth0', onLink: true, answers }] }],
    })
  const mac = '02:00:00:00:00:01'
  const [alone, split] = [answeredBy(), answeredBy({ mac, node: 'n1' })]
  assert.deepEqual(texts(alone, split), [
    'the address is announced by layer 2 from n1 and n2 at once: ARP requests of n2 are answered by n1',
  ])
  assert.deepEqual(texts(split, alone), ['the address is no longer announced by layer 2 from several nodes'])
  assert.match(texts(alone, answeredBy({ mac }))[0]!, /from n2 and the MAC 02:00:00:00:00:01 at once/)
  assert.deepEqual(texts(alone, answeredBy({ mac, node: 'n2' })), [], 'a second interface of the owner')
})

test('one of two announcing speakers falls silent: it is not known that it has ceased to announce', () => {
  const [both, one] = [at([view('n1', true), view('n2', true)]), at([view('n2', true)], { silent: ['n1'] })]
  assert.deepEqual(texts(both, one), ['the speaker on n1 does not answer: no answer'])
  assert.ok(texts(one, both).includes('the address is announced by layer 2 from n1 and n2 at once'))
})
