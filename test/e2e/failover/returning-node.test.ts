import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import {
  addressesOfNode2,
  claimsOnlyItsOwn,
  cutOff,
  survivesRenumbering,
} from '../../framework/scenarios/returning-node.ts'
import { startTestbed, type Testbed, whyNoTestbed } from '../../framework/testbed/index.ts'
import { LAYER_2, podYaml, SERVICES, serviceYaml } from '../../framework/workloads/index.ts'

describe('node2', { skip: whyNoTestbed() ?? false }, () => {
  let testbed: Testbed
  const owners = new Map<string, string>()

  /** Returns a function that finds the lines with a text among those that node2 logs from now on. */
  function followLog(from = testbed.speakerLog('node2').length): (text: string) => string[] {
    return text => testbed.speakerLog('node2').filter((line, index) => index >= from && line.includes(text))
  }

  /** After that, node2 takes every address for its own. */
  function dropsBothOthers(): Promise<unknown> {
    const logged = followLog()
    return testbed.waitFor(() => logged('suspect timeout').length >= 2, 'node2 to drop both other nodes')
  }

  before(async () => {
    testbed = await startTestbed({ name: 'returning', notReadyAfterMs: 600_000 })
    await testbed.apply(LAYER_2 + ['node2', 'node3'].map(node => podYaml(`on-${node}`, node, node)).join(''))
    await testbed.apply(SERVICES.map(name => serviceYaml(name, 'node3')).join(''))
    for (const name of SERVICES) {
      const [address = ''] = await testbed.addressesOf(name)
      owners.set(address, await testbed.waitFor(() => testbed.owner(address), 'an owner'))
    }
    assert.notDeepEqual(addressesOfNode2(owners), [])
  })
  after(() => testbed?.close())

  test('claims only its own addresses when its link returns', async () => {
    await cutOff(testbed, dropsBothOthers)
    await claimsOnlyItsOwn(testbed, owners)
  })

  test('announces its own addresses without the others when the switch has rebooted', async t => {
    t.after(() => testbed.faults.repairAll())
    assert.deepEqual(followLog(0)('"linkResumed"'), [], 'so far the others had taken its addresses')
    const logged = followLog()
    for (const node of ['node2', 'node1', 'node3']) await testbed.faults.inject('link-down', node)
    await testbed.faults.inject('api-unreachable', 'node2')
    await testbed.waitFor(() => logged('serviceAnnounced').length > 0, 'node2 to take other addresses')
    await testbed.faults.repair('link-down', 'node2')
    const own = addressesOfNode2(owners)
    await testbed.answersAlone(own[0]!, 'node2')
    const resumed = await testbed.waitFor(() => logged('"linkResumed"')[0], 'the log line')
    assert.equal(JSON.parse(resumed).addresses, own.length)
  })

  test('takes only what nobody else serves when it returns and no node reaches the API server', async t => {
    t.after(() => testbed.faults.repairAll())
    await cutOff(testbed, dropsBothOthers)
    await testbed.faults.inject('api-unreachable', 'node2')
    await testbed.faults.inject('api-server-stopped')
    await claimsOnlyItsOwn(testbed, owners)
  })

  test('leaves its addresses to the others when it is renumbered, and restarts when its Pod is', async () => {
    const shutdowns = () => followLog(0)('starting shutdown').length
    await survivesRenumbering(testbed, owners, () => assert.equal(shutdowns(), 0))
    assert.equal(shutdowns(), 1)
  })
})
