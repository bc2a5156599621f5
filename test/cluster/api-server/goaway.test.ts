/** Three API servers send GOAWAY at random, as `--goaway-chance` makes them do. Then one of them hangs. */

import assert from 'node:assert/strict'
import { before, describe, type TestContext, test } from 'node:test'
import { must } from '../../../src/lab/index.ts'
import {
  addressesOf,
  apply,
  configure,
  kubectl,
  NAMESPACE,
  node,
  plan,
  podsOf,
  rolledOut,
} from '../../framework/kubernetes/cluster.ts'
import { install } from '../../framework/kubernetes/installation.ts'
import { signalOn } from '../../framework/kubernetes/machine.ts'
import { until } from '../../framework/until.ts'
import { serviceYaml } from '../../framework/workloads/index.ts'
import { Audit } from '../shared/audit.ts'

const API_SERVER = /^kube-apiserver /
const POOL = `
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: { name: large, namespace: ${NAMESPACE} }
spec: { addresses: [198.18.0.0/16] }`

interface ApiConnection {
  readonly port: string
  readonly server: string
}

/** The controller's connections to the cluster IP of the API, and the nodes to which they lead. */
async function connections(): Promise<ApiConnection[]> {
  const [{ spec, status } = {}] = await podsOf('controller')
  const filter = ['-p', 'tcp', '--state', 'ESTABLISHED', '--dport', '443', '--src', status!.podIP!]
  const { stdout } = await node(spec!.nodeName!).exec(['conntrack', '-L', ...filter])
  return [...stdout.matchAll(/sport=(\d+) dport=443 src=(\S+)/g)].map(([, port, address]) => ({
    port: port!,
    server: plan.nodes.find(candidate => candidate.address === address)!.name,
  }))
}

let created = 0

/** Makes the controller write until it has got GOAWAY. */
async function provokeGoaway(): Promise<void> {
  const known = await until(async () => {
    const all = await connections()
    return all.length > 0 && all
  }, 'a connection')
  await until(async () => {
    const names = Array.from({ length: 10 }, () => `load-${++created}`)
    await apply(names.map(name => serviceYaml(name, 'none')).join(''))
    await addressesOf(names.at(-1)!)
    return (await connections()).some(({ port }) => known.every(old => old.port !== port))
  }, 'GOAWAY')
}

function soleConnection(): Promise<ApiConnection> {
  return until(async () => {
    const all = await connections()
    return all.length === 1 && all[0]
  }, 'the watches to leave the old connections')
}

function kubectlVia(server: string): string[] {
  return ['kubectl', `--server=https://${node(server).address}:6443`]
}

/**
 * A server caches a custom resource from its first request on, and cannot continue a watch from an earlier version.
 * In a cluster that has run for a while, every server has had such a request.
 */
async function fillWatchCaches(): Promise<void> {
  const kinds = await kubectl('api-resources', '--api-group=metallb.io', '--output=name')
  for (const { name } of plan.nodes) await must([...kubectlVia(name), 'get', kinds.replaceAll('\n', ',')])
}

/** Creates a Service through another server, and waits for its address. */
async function serveWhileHanging(t: TestContext, server: string): Promise<void> {
  const kubectlOfOther = kubectlVia(plan.nodes.find(({ name }) => name !== server)!.name)
  const name = `new-${++created}`
  await signalOn(server, API_SERVER, 'SIGSTOP')
  try {
    const startMs = performance.now()
    await must([...kubectlOfOther, 'create', '-f', '-'], { input: serviceYaml(name, 'none') })
    const hasAddress = '--for=jsonpath={.status.loadBalancer.ingress}'
    await must([...kubectlOfOther, 'wait', hasAddress, '--timeout=60s', `service/${name}`])
    t.diagnostic(`${server} hung, and the Service had its address after ${Math.round(performance.now() - startMs)} ms`)
  } finally {
    await signalOn(server, API_SERVER, 'SIGCONT')
  }
}

describe('API servers that send GOAWAY', () => {
  let audits: Audit[]
  const reads = () => audits.flatMap(audit => audit.readsOf('controller'))
  const lists = () => reads().filter(path => !/watch=true.*&resourceVersion=/.test(path))

  before(async () => {
    await install('native')
    await configure(POOL)
    await fillWatchCaches()
    await kubectl('scale', 'deployment/controller', '--replicas=1')
    await kubectl('rollout', 'restart', 'deployment/controller')
    await rolledOut()
    await apply(serviceYaml('first', 'none'))
    await addressesOf('first')
    audits = plan.nodes.map(({ name }) => new Audit(name))
  })

  test('the watches move without a list, and no request fails', async () => {
    const since = `--since-time=${new Date().toISOString()}`
    for (let count = 0; count < 3; count++) await provokeGoaway()
    await soleConnection()
    assert.ok(reads().some(path => path.startsWith('/api/v1/services?watch=true')))
    assert.deepEqual(lists(), [])
    assert.doesNotMatch(await kubectl('logs', since, 'deployment/controller'), /refused|list or watch failed/i)
  })

  test('after GOAWAY a new Service is served, whichever server hangs', async t => {
    for (const { name } of plan.nodes) {
      await provokeGoaway()
      await serveWhileHanging(t, name)
    }
  })

  test('a new Service is served while the server to which the watches have moved hangs', async t => {
    await provokeGoaway()
    await serveWhileHanging(t, (await soleConnection()).server)
  })

  // It reads pools and namespaces again after a broken watch, because a backup may have been restored meanwhile.
  // The cluster IP leads one new connection in three to the server that hangs. Several in a row can cost the controller
  // its Lease, and it reads the Services whenever it becomes leader.
  test('the controller has listed only pools and namespaces again, and Services if it lost its Lease', async () => {
    const hasLostLease = (await kubectl('logs', 'deployment/controller')).includes('stopped leading')
    const expected = hasLostLease ? /\/(ipaddresspools|namespaces|services)\?/ : /\/(ipaddresspools|namespaces)\?/
    const asksForVersion = /[?&]limit=1$/
    assert.deepEqual(
      lists().filter(path => !asksForVersion.test(path) && !expected.test(path)),
      [],
    )
  })
})
