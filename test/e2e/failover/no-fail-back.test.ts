import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { arp } from '../../framework/lab/harness.ts'
import { MANIFEST, recordedOwners, returnMovesNothing } from '../../framework/scenarios/no-fail-back.ts'
import { startTestbed, type Testbed, whyNoTestbed } from '../../framework/testbed/index.ts'
import { podYaml } from '../../framework/workloads/index.ts'

describe('--no-fail-back', { skip: whyNoTestbed() ?? false }, () => {
  let testbed: Testbed

  before(async () => {
    testbed = await startTestbed({ name: 'nofailback', controllerFlags: ['--no-fail-back'] })
    await testbed.apply(podYaml('echo', 'echo', 'node1') + MANIFEST)
  })
  after(() => testbed?.close())

  test('a node that returns after a crash leaves its addresses to their successors', async () => {
    const node = [...(await recordedOwners(testbed)).values()].find(owner => owner !== 'node1')
    assert.ok(node, 'another node than that of the Pod has an address')
    const announcements = () => testbed.speakerLog(node).filter(line => line.includes('"event":"serviceAnnounced"'))
    const earlier = announcements()
    await returnMovesNothing(testbed, node)
    assert.deepEqual(announcements(), earlier)
  })

  test('after a partition in which both sides reached the API server, the larger side keeps the address', async t => {
    const [address, first] = [...(await recordedOwners(testbed))][0]!
    const others = testbed.plan.nodes.map(({ name }) => name).filter(name => name !== first)
    await testbed.faults.inject('partition', first, others)
    await testbed.waitFor(async () => (await arp(testbed.client, address)).length === 2, 'an owner on each side')
    const owner = (await recordedOwners(testbed, first)).get(address)!
    await testbed.faults.repair('partition')
    const healedAt = Date.now()
    await testbed.answersAlone(address, owner)
    t.diagnostic(`one owner after ${Date.now() - healedAt} ms`)
    assert.equal((await recordedOwners(testbed)).get(address), owner)
  })
})
