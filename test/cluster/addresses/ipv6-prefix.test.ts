/** What the API server and kube-proxy make of an old IPv6 address beside the new one. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { eventually } from '../../framework/eventually.ts'
import {
  addressesOf,
  client,
  configure,
  dir,
  get,
  kubectl,
  owner,
  reach,
  router,
} from '../../framework/kubernetes/cluster.ts'
import { install, restartSpeaker } from '../../framework/kubernetes/installation.ts'
import { Radvd } from '../../framework/routers/radvd.ts'
import {
  followingPoolYaml,
  ignoreAdvertisements,
  prefixOf,
  renumbered,
  timeToAnswer,
  underLoad,
} from '../../framework/traffic/prefix-load.ts'
import { gracefulServers, serviceYaml } from '../../framework/workloads/index.ts'

const SERVICES = {
  six: 'ipFamilies: [IPv6]',
  both: 'ipFamilyPolicy: RequireDualStack',
  local: 'ipFamilies: [IPv6], externalTrafficPolicy: Local',
}
const NAMES = Object.keys(SERVICES)

describe('an IPv6 prefix that changes', () => {
  const radvd = new Radvd(router, dir)
  /** The addresses of each Service with the first prefix. */
  let first: string[][]
  const ipv6 = (net: number) => first.map(addresses => renumbered(addresses.at(-1)!, net))

  function servicesHave(current: number, ...old: number[]): Promise<void> {
    const wanted = first.map(addresses => [
      ...addresses.map(address => renumbered(address, current)),
      ...old.map(net => renumbered(addresses.at(-1)!, net)),
    ])
    return eventually(async () => assert.deepEqual(await Promise.all(NAMES.map(addressesOf)), wanted))
  }

  before(async () => {
    await install('native')
    await ignoreAdvertisements(client)
    await radvd.advertise([prefixOf(1)])
    const services = Object.entries(SERVICES).map(([name, spec]) => serviceYaml(name, 'web', spec))
    await configure(followingPoolYaml('10m') + gracefulServers('web', 2) + services.join(''))
    await kubectl('rollout', 'status', '--namespace=default', 'deployment/web')
    first = await Promise.all(NAMES.map(addressesOf))
    for (const address of first.flat()) await reach(address)
  })
  after(() => radvd.stop())

  test('the status has both addresses, kube-proxy forwards both, and open connections go on', async t => {
    const owners = await Promise.all(ipv6(1).map(owner))
    const summary = await underLoad(client, ipv6(1), async () => {
      const ms = await timeToAnswer(client, ipv6(2)[0]!, () => radvd.advertise([prefixOf(2)]))
      t.diagnostic(`the new address responded after ${ms} ms`)
      await servicesHave(2, 1)
      for (const address of [...ipv6(2), ...first.flat()]) await reach(address)
    })
    assert.deepEqual(await Promise.all(ipv6(2).map(owner)), owners)
    t.diagnostic(summary)
  })

  test('the prefixes outlast the Pods and a new apply of the pool', async () => {
    await configure(followingPoolYaml('20m'))
    await kubectl('delete', 'pod', '--selector=component=controller')
    for (const node of ['node1', 'node2']) await restartSpeaker(node)
    await servicesHave(2, 1)
    for (const address of [...ipv6(2), ...ipv6(1)]) await reach(address)
  })

  test('when the old address ends, connections to the new one go on', async t => {
    const summary = await underLoad(client, ipv6(2), async () => {
      await configure(followingPoolYaml('0s'))
      await servicesHave(2)
      for (const address of ipv6(1)) await eventually(async () => assert.equal(await get(address), undefined))
    })
    t.diagnostic(summary)
  })
})
