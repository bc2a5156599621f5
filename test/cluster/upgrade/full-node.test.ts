/**
 * Installations and upgrades on a node whose CPUs are all requested. No Pod of MetalLB may stay Pending, and none may
 * evict another Pod unless a request was asked for.
 */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, test } from 'node:test'
import { CHART } from '../../framework/deploy/helm.ts'
import { apply, emptyCluster, kubectl, NAMESPACE, rolledOut, shell } from '../../framework/kubernetes/cluster.ts'
import { applyComponent, installedByOperator, metallbResource } from '../../framework/kubernetes/installation.ts'
import { folderOf, LAST_RELEASE, needs } from '../../framework/kubernetes/setup/releases.ts'
import { fillNode, isFillerThere, removeFiller, requests } from '../shared/full-node.ts'
import { helmOf } from '../shared/helm-switch.ts'
import { FROM_REGISTRY } from '../shared/own-images.ts'

const MANIFESTS = 'deploy/all-in-one/metallb-native-high-availability.yaml'

beforeEach(emptyCluster)
afterEach(removeFiller)

async function applyTemplate(values: string): Promise<void> {
  await kubectl('create', 'namespace', NAMESPACE)
  await shell(`helm template metallb ${CHART} -n ${NAMESPACE} --set ${values} | kubectl apply -f -`)
}

async function applyOperator(): Promise<void> {
  await kubectl('apply', '-k', 'deploy/operator')
  await apply(metallbResource())
  await installedByOperator()
}

/** The classes of service of the daemons' Pods, each once. */
async function qosClasses(): Promise<string[]> {
  const path = 'jsonpath={.items[*].status.qosClass}'
  const classes = await kubectl('get', 'pods', '--selector=component!=operator', '-o', path)
  return [...new Set(classes.split(' '))]
}

const INSTALLATIONS = {
  'the manifests': () => kubectl('apply', '-k', 'deploy'),
  'the manifests of high availability': () => kubectl('apply', '-f', MANIFESTS),
  'helm template': () => applyTemplate('frrk8s.enabled=false'),
  'helm template with high availability': () => applyTemplate('frrk8s.enabled=false,highAvailability=true'),
  'the operator': applyOperator,
}

for (const [tool, install] of Object.entries(INSTALLATIONS))
  test(`the Pods of ${tool} are Burstable, and evict nobody`, async () => {
    await fillNode()
    await install()
    await rolledOut()
    assert.deepEqual(await qosClasses(), ['Burstable'])
    assert.equal(await isFillerThere(), true)
  })

test("new manifests give up 0.9.0's requests, and a rollback regains them", needs(LAST_RELEASE), async () => {
  const former = readFileSync(join(folderOf(LAST_RELEASE), MANIFESTS), 'utf8')
  await apply(former)
  await rolledOut()
  await fillNode()
  await kubectl('apply', '-f', MANIFESTS)
  await rolledOut()
  assert.deepEqual(await requests(), [])
  await apply(former)
  await rolledOut()
  assert.deepEqual(await requests(), ['25m', '25m', '25m', '25m'])
  assert.equal(await isFillerThere(), true)
})

test('an update of the manifests replaces two controllers with requests, and the Pod of the user stays', async () => {
  await applyComponent('high-availability', 'speaker-priority')
  assert.deepEqual(await requests(), ['100m', '25m', '25m', '25m'])
  await fillNode()
  await kubectl('rollout', 'restart', 'deployment/controller')
  await rolledOut()
  assert.equal(await isFillerThere(), true)
})

async function upgrade(...values: string[]): Promise<void> {
  const all = ['frrk8s.enabled=false', 'controller.replicas=1', 'ping.enabled=true', ...values]
  const command = ['upgrade', '--install', 'metallb', CHART, '--reset-values', '--create-namespace']
  await helmOf(4).succeeds(...command, ...all.map(value => `--set=${value}`))
  await rolledOut()
}

const maxSurge = () =>
  kubectl('get', 'deployment/metallb-controller', '-o', 'jsonpath={.spec.strategy.rollingUpdate.maxSurge}')

test('Helm adds the requests only if there is room, and a later update of one controller evicts no Pod', async () => {
  await upgrade('speaker.prioritize=false')
  await fillNode()
  await upgrade()
  assert.deepEqual(await requests(), [])
  assert.deepEqual(await qosClasses(), ['Burstable'])
  assert.equal(await isFillerThere(), true)

  await kubectl('delete', 'pod/filler', '--namespace=default')
  await upgrade()
  assert.equal(await maxSurge(), '25%', 'with room, the old controller serves until the new one is ready')
  await fillNode()
  await upgrade('controller.logLevel=debug', 'speaker.logLevel=debug')
  assert.equal(await isFillerThere(), true)
  assert.deepEqual(await requests(), ['100m', '25m'], 'only the controller has given up its request')
})

test('a single controller with a request of its own waits for the room of the old one', async () => {
  const request = 'controller.resources.requests.cpu=30m'
  await upgrade(request)
  await fillNode()
  await upgrade(request, 'controller.logLevel=debug')
  assert.equal(await isFillerThere(), true)
})

test(
  'Helm upgrades two controllers of the last release, and the Pod of the user stays',
  needs(LAST_RELEASE),
  async () => {
    const values = '--set=frrk8s.enabled=false,addresses={192.168.10.200/32}'
    await helmOf(4).succeeds('install', 'metallb', `${folderOf(LAST_RELEASE)}/${CHART}`, '--create-namespace', values)
    await rolledOut()
    await fillNode()
    await helmOf(4).succeeds('upgrade', 'metallb', CHART, values, FROM_REGISTRY)
    await rolledOut()
    assert.deepEqual(await requests(), ['100m'])
    assert.equal(await isFillerThere(), true)
    // Neither the finished Job of the last release nor the new one is in the way of this usual command.
    await kubectl('wait', '--for=condition=ready', 'pod', '--selector=app.kubernetes.io/name=metallb')
  },
)
