/** What a speaker tells the others about itself. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseMac } from '../../../core/ip/index.ts'
import { MembershipSetup } from '../../../testing/speaker/membership-setup.ts'

test('interfaces, report and MACs are published once, and count for this speaker at once', async () => {
  const setup = await new MembershipSetup({ heartbeats: undefined }).start()
  const { membership, gossip } = setup
  const report = { forwarding: 'confirmed', failingPorts: [31_000], drainCordoned: false, outdated: false } as const
  const mac = parseMac('02:00:00:00:00:01')!
  for (const events of [['NodeUpdate a'], []]) {
    membership.publish(['eth0'])
    assert.deepEqual(membership.interfaces().get('a'), new Set(['eth0']))
    membership.report(report)
    assert.deepEqual(membership.reports().get('a'), { ...report, subnets: 'unknown', addresses: [] })
    membership.identify([mac])
    assert.deepEqual([membership.speakerOf(mac), gossip.length, setup.eventsIn(10)], ['a', 3, events])
  }
  assert.partialDeepStrictEqual(gossip.at(-1), { stable: false, joining: false })
})

test('a report waits for the interfaces: an empty list would exclude the node from elections', async () => {
  const { membership, gossip } = await new MembershipSetup().start()
  membership.report({ forwarding: 'confirmed', failingPorts: [], drainCordoned: false })
  assert.deepEqual(gossip, [])
})

test('speakers tell each other that they are isolated', async () => {
  const setup = await new MembershipSetup().start()
  setup.membership.setStanding({ held: false, stable: false, isolated: true })
  setup.list('b', setup.gossip[0])
  assert.deepEqual([...setup.membership.isolated()], ['b'])
})

test('subnets are part of each later report, and a change makes this speaker decide again', async () => {
  const setup = await new MembershipSetup().start()
  const { membership, gossip } = setup
  membership.publishSubnets(['192.0.2.0/24'], [])
  membership.publish([])
  membership.report({ forwarding: 'confirmed', failingPorts: [], drainCordoned: false })
  assert.deepEqual(gossip.at(-1)?.report?.subnets, ['192.0.2.0/24'])
  setup.eventsIn(10)
  membership.publishSubnets([], [])
  assert.deepEqual([setup.eventsIn(10), membership.reports().get('a')?.subnets], [['NodeUpdate a'], []])
  membership.publish(['eth1'])
  membership.publishSubnets([], ['*', 'eth1', 'pod7'])
  assert.deepEqual(gossip.at(-1)?.report?.withoutNdp, ['*', 'eth1'], 'no advertisement names pod7')
})
