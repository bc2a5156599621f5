/** With `--no-fail-back`, open connections break once when their node reboots, and not again when it returns. */

import assert from 'node:assert/strict'
import { after, before, describe, type TestContext, test } from 'node:test'
import { services } from '../../src/api/index.ts'
import { OWNER_ANNOTATION } from '../../src/core/service.ts'
import type { Host } from '../../src/lab/index.ts'
import { addressesOf, configure, kube, kubectl, metallbctl, plan, rolledOut } from '../framework/kubernetes/cluster.ts'
import { faults } from '../framework/kubernetes/faults.ts'
import { applyComponent, install } from '../framework/kubernetes/installation.ts'
import { clientBehindRouter, OpenConnections, repeatResolution } from '../framework/traffic/connections/index.ts'
import { answersAlone } from '../framework/traffic/load.ts'
import { until } from '../framework/until.ts'
import { echoServers, LAYER_2, serviceYaml } from '../framework/workloads/index.ts'

/** With so many, each of three nodes has an address. */
const SERVICES = ['a', 'b', 'c', 'd', 'e', 'f']
const ALL_ALIVE = { alive: 100, broken: 0, hung: 0 }

async function records(): Promise<(string | undefined)[]> {
  const found = await Promise.all(SERVICES.map(name => kube.get(services, { namespace: 'default', name })))
  return found.map(service => service?.metadata.annotations?.[OWNER_ANNOTATION])
}

async function setFlag(isOn: boolean): Promise<void> {
  const patch = [{ op: 'add', path: '/spec/template/spec/containers/0/args/-', value: `--no-fail-back=${isOn}` }]
  await kubectl('patch', 'deployment/controller', '--type=json', `--patch=${JSON.stringify(patch)}`)
  await rolledOut()
  await until(async () => (await records()).every(node => (node !== undefined) === isOn), 'the records to follow')
}

describe('--no-fail-back', () => {
  let client: Host
  let addresses: string[]
  let firstOwners: (string | undefined)[]
  let stopResolving = () => {}

  before(async () => {
    await install('native')
    const servers = echoServers('echo', { 'kubernetes.io/hostname': 'node1' })
    await configure(LAYER_2 + servers + SERVICES.map(name => serviceYaml(name, 'echo')).join(''))
    addresses = (await Promise.all(SERVICES.map(addressesOf))).flat()
    await setFlag(true)
    firstOwners = await records()
    assert.equal(new Set(firstOwners).size, 3)
    client = await clientBehindRouter(plan)
    stopResolving = repeatResolution(plan, addresses)
  })
  after(() => stopResolving())

  /** Opens connections. The returned function checks that they are alive, and that no address has moved. */
  async function connect(t: TestContext): Promise<() => Promise<void>> {
    const owners = await records()
    const open = await OpenConnections.open(client, addresses)
    t.after(() => open.close())
    return async () => {
      await answeredBy(owners)
      assert.deepEqual(await open.count(), ALL_ALIVE)
      assert.deepEqual(await records(), owners)
    }
  }

  function answeredBy(owners: readonly (string | undefined)[]): Promise<unknown> {
    return Promise.all(addresses.map((address, index) => answersAlone(owners[index]!, address)))
  }

  for (const [name, isDrained] of [
    ['node2', false],
    ['node3', true],
  ] as const)
    test(`no connection breaks when ${name} returns from a reboot; drained: ${isDrained}`, async t => {
      if (isDrained) assert.equal((await metallbctl('drain', name)).code, 0)
      let check!: () => Promise<void>
      await faults.during('reboot', name, async () => {
        await until(async () => !(await records()).includes(name), 'the records of the new owners')
        check = await connect(t)
      })
      const { stdout, stderr } = await metallbctl('undrain', name)
      assert.match(stdout + stderr, /is in service; other nodes keep 6 layer 2 Services/)
      await check()
    })

  test('a rolling update of the speakers moves no address and breaks no connection', async t => {
    const check = await connect(t)
    await kubectl('rollout', 'restart', 'daemonset/speaker')
    await rolledOut()
    await check()
    assert.match((await metallbctl('explain', 'service', 'default/a')).stdout, /--no-fail-back/)
  })

  test('addresses return when the option is turned off', async () => {
    await setFlag(false)
    await answeredBy(firstOwners)
  })

  test('with all recommended options, a drain breaks no connection and the addresses stay away', async t => {
    await applyComponent('high-availability')
    await until(async () => !(await records()).includes(undefined), 'the records')
    const drained = (await records())[0]!
    const open = await OpenConnections.open(client, addresses)
    t.after(() => open.close())
    assert.equal((await metallbctl('drain', drained)).code, 0)
    await until(async () => !(await records()).includes(drained), 'the records of the new owners')
    assert.match((await metallbctl('undrain', drained)).stdout, /other nodes keep 6/)
    assert.deepEqual(await open.count(), ALL_ALIVE)
  })
})
