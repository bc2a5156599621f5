import assert from 'node:assert/strict'
import { after, before, describe, type TestContext, test } from 'node:test'
import { applyComponent } from '../../framework/kubernetes/installation.ts'
import {
  MANIFEST,
  noneHasMoved,
  recordedOwners,
  records,
  returnMovesNothing,
} from '../../framework/scenarios/no-fail-back.ts'
import { type Owners, startTestbed, type Testbed } from '../../framework/testbed/index.ts'
import { noneBreaks, openBehindRouter, repeatResolution } from '../../framework/traffic/connections/index.ts'
import { echoServers } from '../../framework/workloads/index.ts'

describe('--no-fail-back', () => {
  let testbed: Testbed
  let firstOwners: Owners

  before(async () => {
    testbed = await startTestbed({ name: 'no-fail-back' })
    await testbed.apply(echoServers('echo', { 'kubernetes.io/hostname': 'node1' }) + MANIFEST)
    await testbed.setFlags({ controllerFlags: ['--no-fail-back=true'] })
    firstOwners = await recordedOwners(testbed)
    assert.equal(new Set(firstOwners.values()).size, 3)
  })
  after(() => testbed?.close())

  function connect(t: TestContext, owners: Owners) {
    t.after(repeatResolution(testbed.plan, [...owners.keys()]))
    return openBehindRouter(t, testbed.plan, [...owners.keys()])
  }

  async function returnBreaksNone(t: TestContext, node: string): Promise<void> {
    const open = await returnMovesNothing(testbed, node, owners => connect(t, owners))
    await noneBreaks(open!)
  }

  test('no connection breaks when a node returns from a reboot', t => returnBreaksNone(t, 'node2'))

  test('no connection breaks when a drained node returns from a reboot', async t => {
    assert.equal((await testbed.metallbctl('drain', 'node3')).code, 0)
    await returnBreaksNone(t, 'node3')
  })

  test('a rolling update of the speakers moves no address and breaks no connection', async t => {
    const owners = await recordedOwners(testbed)
    const open = await connect(t, owners)
    await testbed.faults.during('rollout', [], () => testbed.rolledOut())
    await noneHasMoved(testbed, owners)
    await noneBreaks(open)
    assert.match((await testbed.metallbctl('explain', 'service', 'default/web')).stdout, /--no-fail-back/)
  })

  test('addresses return when the option is turned off', async () => {
    await testbed.setFlags({ controllerFlags: ['--no-fail-back=false'] })
    await testbed.waitFor(async () => (await records(testbed)).every(node => node === undefined), 'the records to go')
    await testbed.ownersAre(firstOwners)
  })

  test('with all recommended options, a drain breaks no connection and the addresses stay away', async t => {
    await applyComponent('high-availability')
    const owners = await recordedOwners(testbed)
    const [drained = ''] = owners.values()
    const open = await connect(t, owners)
    assert.equal((await testbed.metallbctl('drain', drained)).code, 0)
    await recordedOwners(testbed, drained)
    assert.match((await testbed.metallbctl('undrain', drained)).stdout, /other nodes keep 6/)
    await noneBreaks(open)
  })
})
