/** A takeover that was prepared while the owner lived must not happen once its reasons have changed. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { nodes, services } from '../../../api/index.ts'
import { type Bench, config, node, service, standingBy } from '../../../testing/speaker/announce-setup.ts'
import { NODES } from '../../../testing/speaker/cluster-state.ts'
import type { AnnounceProtocol } from './protocol.ts'

const ORPHAN = '192.168.1.241'

const CHANGES: Readonly<Record<string, (setup: Bench) => unknown>> = {
  'this node is in a minority': ({ membership }) =>
    Object.assign(membership, { minority: () => ({ seen: 2, expected: 5 }) }),
  'the advertisement is deleted': ({ speaker }) => speaker.setConfig(config({ l2Advertisements: [] })),
  'the network of this node is unavailable': ({ kube }) => kube.put(nodes, node('node-a', {}, 'True')),
  'the Service loses its address': ({ kube }) => kube.put(services, service('second', [])),
}

/** Whether the responder gets the address at any moment from now on, however short. */
function watchOrphan({ responder }: Bench): () => boolean {
  const update = responder.update.bind(responder)
  let wasAnnounced = false
  responder.update = async table => {
    await update(table)
    wasAnnounced ||= responder.table.includes(ORPHAN)
  }
  return () => wasAnnounced
}

for (const [name, change] of Object.entries({ ...CHANGES, 'nothing else changes': (_: Bench) => {} }))
  test(`the owner dies while ${name}: ${name in CHANGES ? 'no' : 'a'} takeover`, async () => {
    const setup = await standingBy(NODES)
    const wasAnnounced = watchOrphan(setup)
    // A running pass makes both changes wait for the next one.
    setup.kube.put(services, service('busy', []))
    setup.membership.set('node-a', 'node-b')
    change(setup)
    await setup.settle()
    assert.equal(wasAnnounced(), !(name in CHANGES))
  })

test('a node that has been held since is no longer next', async () => {
  const setup = await standingBy(NODES)
  const wasAnnounced = watchOrphan(setup)
  Object.assign(setup.membership, { held: () => new Set(['node-a']) })
  setup.membership.setInterfaces('node-b', [])
  await setup.settle()
  setup.membership.set('node-a', 'node-b')
  await setup.settle()
  assert.equal(wasAnnounced(), false)
})

test("a gracefully stopped speaker's address gets an election first, which can keep the takeover quiet", async t => {
  const { membership, responder, log, settle } = await standingBy(NODES)
  log.lines.length = 0
  const elected: unknown[] = []
  t.mock.method(responder, 'update', async () => {
    elected.push(...log.lines.flatMap(({ fields }) => (fields.event === 'startUpdate' ? fields.service : [])))
  })
  membership.retirements.set('node-c', 0)
  membership.set('node-a', 'node-b')
  await settle()
  assert.deepEqual(elected, ['default/second'])
})

test('a takeover goes to layer 2 and not to BGP, which comes first', async t => {
  const setBalancer = t.mock.fn()
  const reason = { code: 'notOwner', message: 'there is no peer' } as const
  const bgp: AnnounceProtocol = {
    name: 'bgp',
    planner: () => ({
      shouldAnnounce: () => ({ code: reason.code, reasons: () => [reason], cause: () => 'notAdvertised' }),
    }),
    setBalancer,
    deleteBalancer: () => {},
    commit: async () => {},
    subscribe: () => () => {},
    stop: async () => {},
  }
  const { membership, speaker, settle } = await standingBy(NODES, { bgp })
  membership.set('node-a', 'node-b')
  await settle()
  assert.deepEqual(speaker.verdict('default/second')?.announced, { bgp: [], layer2: [ORPHAN] })
  assert.equal(setBalancer.mock.callCount(), 0)
})
