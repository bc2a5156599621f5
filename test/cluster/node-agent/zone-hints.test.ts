/** Avoiding dead nodes beside kube-proxy's zone hints. node1 announces, and shares its zone with node3, which dies. */
import assert from 'node:assert/strict'
import { connect } from 'node:net'
import { test } from 'node:test'
import { SERVICE_RANGE, SERVICE_RANGE6 } from '../../../src/lab/index.ts'
import { addressesOf, apply, configure, emptyCluster, kubectl, node } from '../../framework/kubernetes/cluster.ts'
import { faults } from '../../framework/kubernetes/faults.ts'
import { applyComponent } from '../../framework/kubernetes/installation.ts'
import { sh } from '../../framework/lab/commands.ts'
import { until } from '../../framework/until.ts'
import { namedServers, poolYaml, resourceYaml, serviceYaml } from '../../framework/workloads/index.ts'

const ZONE = 'topology.kubernetes.io/zone'
const HINTED = 'ipFamilyPolicy: RequireDualStack, trafficDistribution: PreferClose'
const OBJECTS = [
  namedServers('everywhere'),
  namedServers('remote', { remote: 'true' }),
  serviceYaml('two-in-zone', 'everywhere', HINTED),
  serviceYaml('one-in-zone', 'remote', HINTED),
  // The agent leaves the choice for this Service to kube-proxy, so it shows what kube-proxy does meanwhile.
  serviceYaml('control', 'remote', `${HINTED}, sessionAffinity: ClientIP`),
]
const ON_NODE1 = [
  poolYaml('lan', [SERVICE_RANGE, SERVICE_RANGE6]),
  resourceYaml('L2Advertisement', 'lan', 'nodeSelectors: [{ matchLabels: { kubernetes.io/hostname: node1 } }]'),
]

function answerOf(host: string): Promise<string> {
  return new Promise(resolve => {
    const socket = connect({ host, port: 80, signal: AbortSignal.timeout(3000) })
    socket.on('data', name => resolve(String(name)))
    socket.on('error', () => resolve('none'))
  })
}

/** The nodes whose Pods answer 20 connections to each address. */
async function answersOf(addresses: readonly string[]): Promise<string> {
  const answers = await Promise.all(addresses.flatMap(address => Array.from({ length: 20 }, () => answerOf(address))))
  return [...new Set(answers)].sort().join()
}

test('connections stay in a zone with a living Pod, and leave one without', async t => {
  await emptyCluster()
  t.after(async () => {
    await faults.repairAll()
    await kubectl('label', 'nodes', '--all', `${ZONE}-`, 'remote-')
  })
  await kubectl('label', 'nodes', 'node1', 'node3', `${ZONE}=east`)
  await kubectl('label', 'nodes', 'node2', `${ZONE}=west`)
  await kubectl('label', 'nodes', 'node2', 'node3', 'remote=true')
  await apply(OBJECTS.join(''))
  await applyComponent('node-agent', 'avoid-dead-nodes')
  await configure(ON_NODE1.join(''))
  for (const app of ['everywhere', 'remote'])
    await kubectl('rollout', 'status', '--namespace=default', `daemonset/${app}`)
  const services = await Promise.all(['two-in-zone', 'one-in-zone', 'control'].map(name => addressesOf(name)))
  const answers = () => Promise.all(services.map(answersOf))
  await until(async () => (await answers()).join(' ') === 'node1,node3 node3 node3', 'kube-proxy to follow the hints')

  await faults.inject('link-down', 'node3')
  await until(async () => /ip6 metallb-avoid-dead-nodes/.test(await sh(node('node1'), 'nft list tables')), 'the rules')
  assert.deepEqual(await answers(), ['node1', 'node2', 'none'])
})
