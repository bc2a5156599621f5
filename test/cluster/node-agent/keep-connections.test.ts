/**
 * With the component deploy/keep-connections, 100 open connections survive every planned move. They use IPv4 and IPv6,
 * behind a router that repeats ARP and NDP.
 */

import assert from 'node:assert/strict'
import { after, before, describe, type TestContext, test } from 'node:test'
import { waitFor } from '../../../src/lab/index.ts'
import {
  addressesOf,
  apply,
  configure,
  emptyCluster,
  kubectl,
  metallbctl,
  mustRunMetallbctl,
  node,
  owner,
  plan,
  rolledOut,
} from '../../framework/kubernetes/cluster.ts'
import { answersHealthy, speakerLog } from '../../framework/kubernetes/daemons.ts'
import { faults } from '../../framework/kubernetes/faults.ts'
import { applyComponent } from '../../framework/kubernetes/installation.ts'
import { machine, signalOn } from '../../framework/kubernetes/machine.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import {
  noneBreaks,
  type OpenConnections,
  openBehindRouter,
  repeatResolution,
} from '../../framework/traffic/connections/index.ts'
import { until } from '../../framework/until.ts'
import { ECHO_CONTAINER, echoServers, workloadYaml } from '../../framework/workloads/index.ts'
import { DUAL_STACK_POOLS, dualStackService, isRoutedTo, NODES, startDualStackRouter } from '../shared/dual-stack.ts'

const RETURN_PATH = /metallb\.js return-path/
/** Two tests do not depend on kube-proxy's mode, and run only with nftables. */
const USES_NFTABLES = JSON.parse(process.env.TEST_CLUSTER!).proxy === 'nftables'

/** These Pods keep serving while they terminate. */
const LINGERING = workloadYaml('DaemonSet', 'lingering', {
  terminationGracePeriodSeconds: 300,
  containers: [{ ...ECHO_CONTAINER, lifecycle: { preStop: { sleep: { seconds: 300 } } } }],
})

const move = (service: string, to: string) => mustRunMetallbctl('move', 'service', `default/${service}`, '--to', to)

async function isOwnedBy(service: string, ...nodes: string[]): Promise<void> {
  const [address] = await addressesOf(service)
  await until(async () => nodes.includes((await owner(address!)) ?? ''), `${service} to be on ${nodes.join(' or ')}`)
}

describe('keeping connections', () => {
  let frr: Frr

  async function openTo(t: TestContext, ...services: string[]): Promise<OpenConnections> {
    const addresses = (await Promise.all(services.map(addressesOf))).flat()
    t.after(repeatResolution(plan, addresses))
    return openBehindRouter(t, plan, addresses)
  }

  before(async () => {
    await emptyCluster()
    await applyComponent('keep-connections')
    frr = await startDualStackRouter()
    await configure(DUAL_STACK_POOLS + echoServers('echo', { 'kubernetes.io/hostname': 'node1' }) + LINGERING)
    for (const app of ['echo', 'lingering'])
      await kubectl('rollout', 'status', '--namespace=default', `daemonset/${app}`)
    for (const pool of ['lan', 'bgp'] as const) {
      await apply(dualStackService(pool, 'echo', pool))
      await apply(dualStackService(`${pool}-local`, 'lingering', pool, 'Local'))
    }
    for (const service of ['bgp', 'bgp-local']) await isRoutedTo(frr, service, NODES)
    for (const service of ['lan', 'lan-local']) await move(service, 'node3')
  })
  after(async () => {
    await frr?.stop()
    await kubectl('delete', 'daemonset/lingering', '--namespace=default', '--ignore-not-found')
    await kubectl('delete', 'pods', '--namespace=default', '--selector=app=lingering', '--force')
  })

  test('moves in a row, drain and undrain break none, with both policies', async t => {
    const all = [await openTo(t, 'lan', 'lan-local'), await openTo(t, 'bgp', 'bgp-local')]
    for (const to of ['node2', 'node1', 'node3']) {
      await Promise.all(['lan', 'lan-local'].map(service => move(service, to)))
      if (to === 'node2') all.push(await openTo(t, 'lan', 'lan-local'))
      await noneBreaks(...all)
    }
    const output = await mustRunMetallbctl('drain', 'node3')
    t.diagnostic(output)
    assert.match(output, /default\/lan +192\.168\.10\.\d+ +25\n/)
    await noneBreaks(...all)
    await mustRunMetallbctl('undrain', 'node3')
    await noneBreaks(...all)
  })

  if (USES_NFTABLES)
    test('a rolling update of speakers and agents breaks none, with ECMP and without graceful restart', async t => {
      const all = [await openTo(t, 'bgp', 'bgp-local'), await openTo(t, 'lan', 'lan-local')]
      await kubectl('rollout', 'restart', 'daemonset/speaker', 'daemonset/return-path')
      await rolledOut()
      await isRoutedTo(frr, 'bgp', NODES)
      await noneBreaks(...all)
    })

  test('a Pod that terminates keeps its connections, with policy Local', async t => {
    const open = await openTo(t, 'lan-local', 'bgp-local')
    const pod = ['--namespace=default', '--selector=app=lingering', '--field-selector=spec.nodeName=node3']
    await kubectl('delete', 'pod', '--wait=false', ...pod)
    await isOwnedBy('lan-local', 'node1', 'node2')
    await isRoutedTo(frr, 'bgp-local', ['node1', 'node2'])
    await noneBreaks(open)
  })

  if (USES_NFTABLES)
    test('drain waits for the connections of a node, and its reboot then breaks none', async t => {
      const old = await openTo(t, 'lan')
      const { code, stderr } = await metallbctl('drain', 'node3', '--wait-for-connections', '--timeout=8s')
      assert.match(`${code} ${stderr}`, /^1 .*still waiting for 100 connections through node3 to end/)
      const open = await openTo(t, 'lan', 'bgp')
      old.close()
      assert.match(
        await mustRunMetallbctl('drain', 'node3', '--wait-for-connections'),
        /no connection passes through it/,
      )
      await faults.during('reboot', 'node3', () => noneBreaks(open))
      await mustRunMetallbctl('undrain', 'node3')
      await isOwnedBy('lan', 'node3')
      await isRoutedTo(frr, 'bgp', NODES)
      await noneBreaks(open)
    })

  test('a reboot without drain resets connections once, although the speaker is back before the rules', async t => {
    await move('lan', 'node2')
    const old = await openTo(t, 'lan')
    const reopened: OpenConnections[] = []
    const began = Date.now()
    await faults.during('reboot', 'node2', async () => {
      assert.deepEqual(await old.count(), { alive: 0, broken: 100, hung: 0 })
      t.diagnostic(`all were reset after ${Date.now() - began} ms`)
      reopened.push(await openTo(t, 'lan', 'bgp'))
    })
    await waitFor(async () => (await machine('node2').signal(RETURN_PATH, 'SIGSTOP')) > 0, 'the agent to start', 60_000)
    const waits = (line: string) => line.includes('nodeNotForwarding') && Date.parse(line.split(' ')[0]!) > began
    await until(() => speakerLog('node2').some(waits), 'the speaker to start')
    await until(() => answersHealthy('node2'), 'kube-proxy to start')
    const { stdout } = await metallbctl('explain', 'service', 'default/lan')
    assert.match(stdout, /node2 fails its health check/)
    t.diagnostic(speakerLog('node2').find(waits)!)
    await noneBreaks(...reopened)
    await signalOn('node2', RETURN_PATH, 'SIGKILL')
    await isOwnedBy('lan', 'node2')
    await isRoutedTo(frr, 'bgp', NODES)
    await noneBreaks(...reopened)
  })

  test('without the DaemonSet no rule stays, and a move resets connections again', async t => {
    const open = await openTo(t, 'lan')
    await kubectl('delete', 'daemonset/return-path', '--cascade=foreground')
    for (const name of NODES) assert.doesNotMatch((await node(name).exec(['nft', 'list', 'tables'])).stdout, /metallb/)
    await noneBreaks(open)
    await move('lan', 'node3')
    assert.deepEqual(await open.count(), { alive: 0, broken: 100, hung: 0 })
  })
})
