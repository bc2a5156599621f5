/** Upgrades that need CPU requests on a node whose CPUs are all requested. No Pod of MetalLB may stay Pending. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { afterEach, beforeEach, test } from 'node:test'
import { pods } from '../../../src/api/index.ts'
import { CHART } from '../../framework/deploy/helm.ts'
import { parseManifests } from '../../framework/deploy/manifests.ts'
import { apply, emptyCluster, kube, kubectl, NAMESPACE, rolledOut } from '../../framework/kubernetes/cluster.ts'
import { helmOf } from '../shared/helm-switch.ts'

const MANIFESTS = 'deploy/all-in-one/metallb-native-high-availability.yaml'
const FILLER = { namespace: 'default', name: 'filler' }

beforeEach(emptyCluster)
afterEach(() => kubectl('delete', 'pod/filler', '--namespace=default', '--ignore-not-found'))

const millicoresOf = (quantity: string) => (quantity.endsWith('m') ? Number.parseInt(quantity, 10) : +quantity * 1000)
const isFillerThere = async () => (await kube.list(pods)).some(({ metadata }) => metadata.name === FILLER.name)

/** The CPU requests of the Pods that `kubectl get` finds with these options, sorted. */
async function requests(...options: string[]): Promise<string[]> {
  const path = 'jsonpath={.items[*].spec.containers[*].resources.requests.cpu}'
  return (await kubectl('get', 'pods', ...options, '-o', path)).split(' ').filter(Boolean).sort()
}

/** The Pod never starts, and holds all the room that was left. */
async function fillNode(): Promise<void> {
  let free = millicoresOf(await kubectl('get', 'node/node1', '-o', 'jsonpath={.status.allocatable.cpu}'))
  for (const request of await requests('--all-namespaces', '--field-selector=status.phase!=Succeeded'))
    free -= millicoresOf(request)
  const resources = { requests: { cpu: `${free}m` } }
  const containers = [{ name: 'none', image: 'none', imagePullPolicy: 'Never', resources }]
  const spec = { terminationGracePeriodSeconds: 0, containers }
  await apply(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: FILLER, spec }))
  await kubectl('wait', '--for=condition=PodScheduled', 'pod/filler', '--namespace=default')
}

test('the manifests add the requests, and the Pod of the user makes room', async () => {
  const former = parseManifests(readFileSync(MANIFESTS, 'utf8'))
  for (const pod of former.flatMap(({ spec }) => spec?.template?.spec ?? [])) {
    Object.assign(pod, { priorityClassName: undefined })
    Object.assign(pod.containers[0]!, { resources: undefined })
  }
  await apply(former.map(object => JSON.stringify(object)).join('\n---\n'))
  await rolledOut()
  await fillNode()
  await kubectl('apply', '-f', MANIFESTS)
  await rolledOut()
  assert.deepEqual(await requests(), ['25m', '25m', '25m', '25m'])
  assert.equal(await isFillerThere(), false)
})

test('Helm adds the requests only if there is room, and later a surge of the controller gets its place', async () => {
  async function upgrade(...values: string[]): Promise<void> {
    const all = ['frrk8s.enabled=false', 'controller.replicas=1', 'ping.enabled=true', ...values]
    const command = ['upgrade', '--install', 'metallb', CHART, '--reset-values']
    await helmOf(4).succeeds(...command, ...all.map(value => `--set=${value}`))
    await rolledOut()
  }
  await kubectl('create', 'namespace', NAMESPACE)
  await upgrade('speaker.prioritize=false')
  await fillNode()
  await upgrade()
  assert.deepEqual(await requests(), [])
  assert.equal(await isFillerThere(), true)

  await kubectl('delete', 'pod/filler', '--namespace=default')
  await upgrade()
  await fillNode()
  await upgrade('controller.logLevel=debug', 'speaker.logLevel=debug')
  assert.deepEqual(await requests(), ['100m', '25m', '25m'])
})
