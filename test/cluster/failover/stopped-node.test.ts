/** Clients leave a node whose kernel still answers ARP and NDP, within the bounds of docs/reference/guarantees.md. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { SERVICE_RANGE, SERVICE_RANGE6 } from '../../../src/lab/index.ts'
import { boundMs } from '../../framework/guarantees/bounds.ts'
import { apply, client, configure, emptyCluster, kubectl } from '../../framework/kubernetes/cluster.ts'
import { faults } from '../../framework/kubernetes/faults.ts'
import { applyComponent } from '../../framework/kubernetes/installation.ts'
import { machine } from '../../framework/kubernetes/machine.ts'
import { OpenConnections } from '../../framework/traffic/connections/index.ts'
import { answersAlone } from '../../framework/traffic/load.ts'
import { NewConnections } from '../../framework/traffic/new-connections.ts'
import { until } from '../../framework/until.ts'
import { echoServers, layer2Yaml, serviceYaml } from '../../framework/workloads/index.ts'

/** The election gives this node the addresses of both Services. */
const NODE = 'node3'
const LOCAL = ['192.168.10.201', 'fd00:192:168:10::201']
const CLUSTER = ['192.168.10.202', 'fd00:192:168:10::202']
/** With one dead Pod of three, 20 connections to each of two addresses do not all succeed by chance. */
const QUIET_MS = 2000

function service(policy: string, addresses: readonly string[]): string {
  const spec = `ipFamilyPolicy: RequireDualStack, externalTrafficPolicy: ${policy}`
  return serviceYaml(policy.toLowerCase(), 'echo', spec, `annotations: { metallb.io/loadBalancerIPs: '${addresses}' }`)
}

describe('a node that stops serving', () => {
  before(async () => {
    await emptyCluster()
    await apply(echoServers('echo'))
    await machine(NODE).bindProxyHealth('127.0.0.1') // as in k3s, which is the harder case
    await applyComponent('keep-connections', 'avoid-dead-nodes', 'fast-endpoint-removal')
    await kubectl('rollout', 'status', '--namespace=default', 'daemonset/echo')
    await configure(
      layer2Yaml('lan', [SERVICE_RANGE, SERVICE_RANGE6]) + service('Local', LOCAL) + service('Cluster', CLUSTER),
    )
  })
  after(() => machine(NODE).bindProxyHealth('0.0.0.0'))

  for (const kind of ['node-hangs', 'programs-killed'] as const)
    test(`${kind}: new connections succeed again in time, and with policy Local no open one hangs`, async t => {
      for (const [ipv4 = ''] of [LOCAL, CLUSTER]) await answersAlone(NODE, ipv4)
      const fresh = new NewConnections([...LOCAL, ...CLUSTER])
      t.after(() => fresh.stop())
      await sleep(boundMs('established'))
      await until(() => fresh.servedForMs >= QUIET_MS, 'both Services to answer')
      const open = await OpenConnections.open(client, LOCAL, 16)
      t.after(() => open.close())

      const startedAt = Date.now()
      const counts = await faults.during(kind, NODE, async () => {
        const hasFailed = () => fresh.unanswered.some(({ sentAt }) => sentAt >= startedAt)
        await until(() => hasFailed() && fresh.servedForMs >= QUIET_MS, 'the failures to begin and to end')
        fresh.stop()
        return open.count()
      })
      for (const [addresses, bound] of [
        [LOCAL, 'served-hang'],
        [CLUSTER, 'avoided-hang'],
      ] as const) {
        const failures = addresses.flatMap(address => fresh.failures(address, startedAt, Infinity))
        assert.notDeepEqual(failures, [], `${NODE} had no clients of ${addresses}`)
        const ms = Math.max(...failures) - Math.min(...failures)
        t.diagnostic(`connections to ${addresses} failed for ${ms} ms`)
        assert.ok(ms <= boundMs(bound), `${bound}: ${ms} ms`)
      }
      assert.deepEqual(counts, { alive: 0, broken: 16, hung: 0 })
    })
})
