/** With default settings no open connection breaks while speakers are away, although the router repeats ARP and NDP. */

import assert from 'node:assert/strict'
import { before, describe, type TestContext, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { ownerOf } from '../../../src/lab/index.ts'
import { addressesOf, client, configure, kubectl, plan, rolledOut } from '../../framework/kubernetes/cluster.ts'
import { faults } from '../../framework/kubernetes/faults.ts'
import { install } from '../../framework/kubernetes/installation.ts'
import { signalOn } from '../../framework/kubernetes/machine.ts'
import {
  noneBreaks,
  openBehindRouter,
  type Repetition,
  repeatResolution,
} from '../../framework/traffic/connections/index.ts'
import { until } from '../../framework/until.ts'
import { echoServers } from '../../framework/workloads/index.ts'
import { DUAL_STACK_POOLS, dualStackService, NODES, ON_LAN } from '../shared/dual-stack.ts'

const FROZEN_MS = 2000
/** In this time the router checks each entry again, and speakers send the gratuitous ARP that follows a return. */
const AFTERMATH_MS = 5000

const policyOf = (service: number) => (service % 2 ? 'Local' : 'Cluster')

describe('100 open connections by layer 2, with both families and both policies', () => {
  let addresses: string[]
  /** An IPv4 address of each node. */
  const addressOn = new Map<string | undefined, string>()
  // The client on the LAN asks, so that the router's table stays as it is.
  const answers = async (node: string) => (await ownerOf(addressOn.get(node)!, client, plan.nodes)) === node

  before(async () => {
    await install('native')
    await configure(DUAL_STACK_POOLS + echoServers('echo'))
    await kubectl('delete', 'bgppeers', '--all')
    await kubectl('rollout', 'status', '--namespace=default', 'daemonset/echo')
    await configure(ON_LAN.map((name, n) => dualStackService(name, 'echo', 'lan', policyOf(n))).join(''))
    addresses = (await Promise.all(ON_LAN.map(addressesOf))).flat()
    await sleep(AFTERMATH_MS) // with policy Local, new addresses move until kube-proxy has confirmed the endpoints
    for (const address of addresses.filter(one => !one.includes(':')))
      addressOn.set(await until(() => ownerOf(address, client, plan.nodes), `an owner of ${address}`), address)
    assert.deepEqual([...addressOn.keys()].sort(), NODES)
  })

  async function survive(t: TestContext, how: Repetition, change: () => Promise<void>): Promise<void> {
    const connections = await openBehindRouter(t, plan, addresses)
    t.after(repeatResolution(plan, addresses, how))
    await change()
    await sleep(AFTERMATH_MS)
    await noneBreaks(connections)
  }

  async function onEachNode(fault: (node: string) => Promise<void>): Promise<void> {
    for (const node of NODES) {
      await fault(node)
      await until(() => answers(node), `${node} to answer again`)
      await sleep(AFTERMATH_MS)
    }
  }

  const freeze = (node: string) => faults.during('speaker-frozen', node, () => sleep(FROZEN_MS))
  const kill = (node: string) => faults.during('speaker-killed', node, async () => {})
  const rollOut = () => faults.during('rollout', [], rolledOut)

  test('each speaker is frozen for 2 s, and the router forgets its entries', t =>
    survive(t, 'flush', () => onEachNode(freeze)))

  test('a rolling update, and the router checks its entries', t => survive(t, 'probe', rollOut))

  test('each speaker is killed, and the router forgets its entries', t => survive(t, 'flush', () => onEachNode(kill)))

  test('if kube-proxy hangs too, the clients of that node leave it, and those of other nodes stay', async t => {
    const owners: string[] = []
    for (const address of addresses) owners.push(await until(() => ownerOf(address, client, plan.nodes), 'an owner'))
    const node = owners[0]!
    const onNode = addresses.filter((_, i) => owners[i] === node)
    const elsewhere = addresses.filter(address => !onNode.includes(address))
    const leaving = await openBehindRouter(t, plan, onNode, onNode.length)
    const staying = await openBehindRouter(t, plan, elsewhere)
    const programs = /^kube-proxy |metallb\.js speaker/
    await signalOn(node, programs, 'SIGSTOP')
    t.after(() => signalOn(node, programs, 'SIGCONT'))
    const since = Date.now()
    await until(() => leaving.errors.length === onNode.length, 'the addresses to move')
    t.diagnostic(`they left after ${Date.now() - since} ms`)
    await noneBreaks(staying)
  })
})
