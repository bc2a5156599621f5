/** All features of the node agent, with a real firewall on each node and a client behind the router. */

import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import type { Host } from '../../../src/lab/index.ts'
import {
  addressesOf,
  apply,
  configure,
  emptyCluster,
  get,
  kubectl,
  metallbctl,
  node,
  plan,
  reach,
  rolledOut,
} from '../../framework/kubernetes/cluster.ts'
import { faults } from '../../framework/kubernetes/faults.ts'
import { writeKustomization } from '../../framework/kubernetes/installation.ts'
import { MACHINES, onAllMachines } from '../../framework/kubernetes/machine.ts'
import { sh } from '../../framework/lab/commands.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import { clientBehindRouter, noneBreaks, OpenConnections } from '../../framework/traffic/connections/index.ts'
import { until } from '../../framework/until.ts'
import { echoServers, webServers } from '../../framework/workloads/index.ts'
import { DUAL_STACK_POOLS, dualStackService, isRoutedTo, NODES, startDualStackRouter } from '../shared/dual-stack.ts'
import { FIREWALL_COMMANDS, withFirewalls } from './firewalls.ts'

const move = (service: string, to: string) => metallbctl('move', 'service', `default/${service}`, '--to', to)
const statusSays = (text: RegExp) => until(async () => text.test((await metallbctl('status')).stdout), `${text}`)

describe('the node agent behind a firewall', () => {
  let frr: Frr
  let client: Host

  before(async () => {
    await emptyCluster()
    await apply(webServers('web') + echoServers('echo', { 'kubernetes.io/hostname': 'node1' }))
    const manifest = await kubectl('kustomize', writeKustomization('keep-connections', 'avoid-dead-nodes', 'ping'))
    await apply(manifest.replace('--return-path=false', '--return-path=true'))
    await rolledOut()
    frr = await startDualStackRouter()
    client = await clientBehindRouter(plan)
    await configure(DUAL_STACK_POOLS + dualStackService('echo', 'echo', 'lan'))
    await apply(dualStackService('lan', 'web', 'lan') + dualStackService('bgp', 'web', 'bgp', 'Local'))
    await isRoutedTo(frr, 'bgp', NODES)
    await move('lan', 'node1')
  })
  after(() => frr?.stop())

  for (const [name, { start, stop }] of Object.entries(FIREWALL_COMMANDS))
    describe(name, () => {
      before(() => onAllMachines(machine => withFirewalls(machine, start)))
      after(() => onAllMachines(machine => withFirewalls(machine, stop)))

      test('the firewall is on, and Services answer requests and ping by the return path', async () => {
        assert.notEqual((await client.exec(['curl', '-m1', `${node('node1').address}:10256/healthz`])).code, 0)
        for (const address of await addressesOf('lan')) await get(address, client)
        await until(
          async () => /fwmark/.test(await sh(node('node1'), 'ip -6 rule')),
          'the return path to learn the router',
        )
        for (const address of [...(await addressesOf('lan')), ...(await addressesOf('bgp'))]) {
          await reach(address, client)
          await sh(client, `ping -c1 -w5 ${address}`)
        }
      })

      test('a move breaks no connection, and nothing warns', async t => {
        await move('echo', 'node2')
        const open = await OpenConnections.open(client, await addressesOf('echo'))
        t.after(() => open.close())
        const { code, stderr } = await move('echo', 'node1')
        assert.deepEqual([code, stderr], [0, ''])
        await noneBreaks(open)
      })

      if (name === 'ufw')
        test('status, diagnose and move name a closed port', async () => {
          const problem = /node agent on node2 .*UDP\s+port\s+7948/s
          await withFirewalls(MACHINES[1]!, 'ufw prepend deny proto udp to any port 7948:7949; conntrack -D -p udp')
          await statusSays(problem)
          assert.match((await metallbctl('diagnose', 'service', 'default/echo')).stdout, problem)
          assert.match((await move('echo', 'node2')).stderr, problem)
          await withFirewalls(MACHINES[1]!, 'ufw delete deny proto udp to any port 7948:7949')
          await statusSays(/No problems/)
        })

      test('new connections avoid a dead node', async () => {
        await faults.inject('link-down', 'node2')
        try {
          await until(async () => /avoid-dead-nodes/.test(await sh(node('node1'), 'nft list tables')), 'the rules')
          for (const address of await addressesOf('lan'))
            for (let count = 0; count < 20; count++) assert.ok(await get(address, client), address)
        } finally {
          await faults.repair('link-down', 'node2')
        }
        await isRoutedTo(frr, 'bgp', NODES)
      })
    })
})
