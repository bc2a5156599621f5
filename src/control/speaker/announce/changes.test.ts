/** A speaker decides only what a change can affect, with the same result as a pass over all Services. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { endpointSlices, nodes, services } from '../../../api/index.ts'
import { decideBgp } from '../../../core/announcement/index.ts'
import { LAST_IPS_ANNOTATION } from '../../../core/kubernetes/service.ts'
import { silent } from '../../../ports/index.ts'
import { announcing, bench, config, node, service, slice } from '../../../testing/speaker/announce-setup.ts'
import { ALL_NODES, ChangingCluster } from '../../../testing/speaker/changing-cluster.ts'
import { anAdvertisement, aPool } from '../../../testing/speaker/cluster-state.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import type { AnnounceProtocol } from './protocol.ts'

function bgpInto(routes: Map<string, unknown>): AnnounceProtocol {
  return {
    name: 'bgp',
    planner: state => ({
      shouldAnnounce: admitted => {
        const decision = decideBgp(admitted, 'node-a', state)
        const addresses = admitted.addresses.map(address => ({ address, interfaces: 'all' as const }))
        return decision.announces ? { ...decision, pool: admitted.pool.name, addresses } : decision
      },
    }),
    setBalancer: (key, announcement) => routes.set(key, announcement.routes),
    deleteBalancer: key => routes.delete(key),
    commit: async () => {},
    subscribe: () => () => {},
    stop: async () => {},
  }
}

/** Each decision takes 5 ms, so that passes have several slices. */
function slowMachine() {
  const clock = Object.assign(new FakeClock(), { nextTurn: (callback: () => void) => void setImmediate(callback) })
  const monotonic = clock.monotonic.bind(clock)
  const work = { decisions: 0 }
  clock.monotonic = () => monotonic() + work.decisions * 5
  return { work, clock, onProgress: () => void work.decisions++ }
}

const nextTurn = () => new Promise(resolve => setImmediate(resolve))

test('after any sequence of changes, a pass over all Services changes nothing', async () => {
  for (let seed = 1; seed <= Number(process.env.FUZZ_RUNS ?? 80); seed++) {
    const routes = new Map()
    const machine = slowMachine()
    const setup = await bench({
      ...machine,
      log: silent,
      members: seed % 11 === 0 ? undefined : ALL_NODES,
      bgp: bgpInto(routes),
      plan: { ignoreExcludeLb: false, lbClass: '', balanced: seed % 7 === 0 },
    })
    const { responder, metrics, recorder, speaker, settle } = setup
    const cluster = new ChangingCluster(setup, seed)
    const result = () => [responder.table, new Map(routes), new Map(metrics.series), recorder.events.length]
    for (let step = 0; step < 30; step++) {
      for (let count = 0; count <= step % 3; count++) {
        cluster.change()
        if (step % 2 === 0) await nextTurn()
      }
      machine.clock.advance(300)
      await settle()
      const partial = result()
      speaker.reprocessAll()
      await settle()
      assert.deepEqual({ seed, step, result: partial }, { seed, step, result: result() })
    }
  }
})

const SPEAKERS = ['node-a', ...Array.from({ length: 19 }, (_, index) => `worker-${index}`)]
const ADVERTISEMENT = anAdvertisement({ nodes: new Set(SPEAKERS) })

async function with200Services(members = SPEAKERS, balanced = false) {
  const machine = slowMachine()
  const setup = await bench({ ...machine, members, plan: { ignoreExcludeLb: false, lbClass: '', balanced } })
  for (const name of SPEAKERS) setup.kube.put(nodes, node(name))
  setup.kube.remove(services, service('web', []).metadata)
  for (let index = 0; index < 200; index++) {
    setup.kube.put(services, service(`s${index}`, [`10.0.0.${index}`]))
    setup.kube.put(endpointSlices, slice(`s${index}`, ['node-a']))
  }
  setup.speaker.setConfig(config({ l2Advertisements: [ADVERTISEMENT] }))
  await setup.settle()
  const decisionsFor = async (change: () => unknown) => {
    const before = machine.work.decisions
    change()
    await setup.settle()
    return machine.work.decisions - before
  }
  return { ...setup, work: machine.work, decisionsFor }
}

for (const balanced of [false, true])
  test(`unrelated changes decide nothing and log nothing${balanced ? ', with balanced placement' : ''}`, async () => {
    const { kube, speaker, log, decisionsFor } = await with200Services(SPEAKERS, balanced)
    log.lines.length = 0
    const wider = anAdvertisement({ nodes: new Set([...SPEAKERS, 'new']), pools: new Set(['p', 'unused']) })
    const pools = [aPool(), aPool({ name: 'unused', entries: ['10.9.0.0/24'] })]
    assert.equal(await decisionsFor(() => kube.put(nodes, node('new'))), 0)
    assert.equal(await decisionsFor(() => speaker.setConfig({ pools, l2Advertisements: [wider] })), 0)
    assert.equal(await decisionsFor(() => kube.put(nodes, node('node-a', { labels: { team: 'x' } }))), 0)
    assert.equal(await decisionsFor(() => kube.put(endpointSlices, slice('internal', ['node-a']))), 0)
    assert.equal(await decisionsFor(() => kube.put(endpointSlices, slice('s1', ['worker-1']))), 1)
    const recorded = service('s1', ['10.0.0.1'])
    recorded.metadata.annotations = { [LAST_IPS_ANNOTATION]: 'default/s1=10.0.0.1' }
    assert.equal(await decisionsFor(() => kube.put(services, recorded)), 1)
    assert.equal(log.lines.filter(({ level }) => level !== 'debug').length, 0)
  })

test('one of 20 speakers leaves and joins: few Services are decided again', async () => {
  const { membership, decisionsFor } = await with200Services()
  const leaving = await decisionsFor(() => membership.set(...SPEAKERS.filter(name => name !== 'worker-0')))
  const joining = await decisionsFor(() => membership.set(...SPEAKERS))
  assert.ok(leaving > 0 && leaving < 40 && joining < 10, `${leaving} and ${joining} decisions`)
})

for (const [name, isPrepared] of [
  ['after an unrelated change needs no election', true],
  ['interrupts a pass over all Services', false],
] as const)
  test(`a takeover ${name}`, async t => {
    const { kube, membership, responder, speaker, work, settle } = await with200Services(SPEAKERS.slice(0, 4))
    const owned = responder.table.length
    const atCommit: { decisions: number; gained: number }[] = []
    if (isPrepared) kube.put(nodes, node('new'))
    else speaker.reprocessAll()
    const before = work.decisions
    t.mock.method(responder, 'update', async (table: unknown[]) => {
      atCommit.push({ decisions: work.decisions - before, gained: table.length - owned })
    })
    membership.set(...SPEAKERS.slice(0, 3))
    await settle()
    assert.equal(atCommit.length, 1)
    const { decisions, gained } = atCommit[0]!
    assert.ok(gained > 0 && decisions <= (isPrepared ? 0 : gained), `${decisions} decisions for ${gained} addresses`)
  })

test('"start reconcile" and "end reconcile" frame a changed announcement', async () => {
  const { kube, log, settle } = await announcing()
  log.lines.length = 0
  kube.put(endpointSlices, slice('web', []))
  await settle()
  const lines = log.lines.filter(({ level }) => level === 'info').map(({ fields }) => fields.event ?? fields)
  assert.deepEqual(lines, [
    { controller: 'ServiceReconciler', 'start reconcile': 'default/web' },
    'serviceWithdrawn',
    { controller: 'ServiceReconciler', 'end reconcile': 'default/web' },
  ])
})

test('reports on many announcements follow in later passes, so the others count on this speaker at once', async t => {
  const machine = slowMachine()
  const { kube, speaker, membership, recorder, responder, settle } = await bench({ ...machine, members: ['node-a'] })
  for (let index = 0; index < 200; index++) {
    kube.put(services, service(`s${index}`, [`10.0.0.${index}`]))
    kube.put(endpointSlices, slice(`s${index}`, ['node-a']))
  }
  const event = t.mock.method(recorder, 'event', machine.onProgress)
  speaker.setConfig(config())
  await speaker.whenLoaded()
  assert.equal(membership.activated, true)
  assert.ok(event.mock.callCount() < 20, `${event.mock.callCount()} events came first`)
  await settle()
  assert.deepEqual([event.mock.callCount(), responder.table.length], [201, 201])
})

test('a pass gets its share of a thread that is busy with other work', async () => {
  const { speaker, work } = await with200Services()
  let isDone = false
  speaker.reprocessAll()
  void speaker.whenIdle().then(() => {
    isDone = true
  })
  let turns = 0
  for (; !isDone; turns++) {
    work.decisions += 100 // half a second
    await nextTurn()
  }
  // A second of work: slices of 50 Services need 4 turns, those of 50 ms need 20, and unlimited ones 2.
  assert.ok(turns >= 4 && turns < 10, `${turns} turns`)
})

test('an announcement that ends before its report gets no event and no series', async t => {
  const { speaker, recorder, metrics, responder, work, settle } = await with200Services(['node-a'])
  const advertise = (...l2Advertisements: (typeof ADVERTISEMENT)[]) => speaker.setConfig(config({ l2Advertisements }))
  advertise()
  await settle()
  const event = t.mock.method(recorder, 'event', () => {
    work.decisions++
    advertise()
  })
  advertise(ADVERTISEMENT)
  await settle()
  assert.ok(event.mock.callCount() < 20, `${event.mock.callCount()} events`)
  const series = [...metrics.series.keys()].filter(name => name.startsWith('metallb_speaker_announced'))
  assert.deepEqual([responder.table, series], [[], []])
})
