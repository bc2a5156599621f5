/** MetalLB is deleted with kubectl, in any order: nothing waits for ever, and nothing is left. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { parseAllDocuments } from 'yaml'
import type { KubeObject } from '../../../src/core/kubernetes/object.ts'
import { must } from '../../../src/lab/index.ts'
import {
  addressesOf,
  apply,
  configure,
  emptyCluster,
  globalObjects,
  kubectl,
  shell,
} from '../../framework/kubernetes/cluster.ts'
import { metallbResource, removalScripts } from '../../framework/kubernetes/installation.ts'
import { BGP_GUIDE } from '../../framework/routers/bgp-router.ts'
import { until } from '../../framework/until.ts'
import { LAYER_2, serviceYaml } from '../../framework/workloads/index.ts'

const CONFIGURATION = `${LAYER_2}\n${BGP_GUIDE}`

const parse = (text: string): KubeObject[] => parseAllDocuments(text).flatMap(document => document.toJS() ?? [])
const manifest = (name: string) => parse(readFileSync(`deploy/all-in-one/metallb-${name}.yaml`, 'utf8'))
const isOf = (kind: string) => (object: KubeObject) => Number(object.kind !== kind)
const first = (kind: string) => (objects: readonly KubeObject[]) =>
  objects.toSorted((a, b) => isOf(kind)(a) - isOf(kind)(b))

const ORDERS: Readonly<Record<string, (objects: readonly KubeObject[]) => readonly KubeObject[]>> = {
  'as the file has them, the namespace first': objects => objects,
  'the webhooks first': objects => objects.toReversed(),
  'the CustomResourceDefinitions first': first('CustomResourceDefinition'),
  'the Roles first': first('ClusterRole'),
}

async function remove(objects: readonly KubeObject[]): Promise<void> {
  const input = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects })
  await must(['kubectl', 'delete', '--ignore-not-found', '--timeout=4m', '-f', '-'], { input, timeoutMs: 300_000 })
}

const nothingIsLeft = () => until(async () => (await globalObjects()).length === 0, 'everything to go')

/** Returns the addresses of a Service, once the controller answers webhooks. */
async function installAndConfigure(): Promise<string[]> {
  await emptyCluster()
  await kubectl('apply', '-k', 'deploy')
  await configure(CONFIGURATION + serviceYaml('web', 'web'))
  return await addressesOf('web')
}

for (const [name, order] of Object.entries(ORDERS))
  test(`MetalLB is deleted: ${name}`, async () => {
    const held = await installAndConfigure()
    await remove(order(manifest('native')))
    await nothingIsLeft()
    assert.deepEqual(await addressesOf('web'), held, 'the Service keeps its address for the next installation')
  })

test('without a controller every object can be deleted by itself', async () => {
  await installAndConfigure()
  await kubectl('delete', '--cascade=foreground', 'deployment/controller')
  await remove(parse(CONFIGURATION).toReversed())
  assert.equal(await kubectl('get', 'bfdprofiles,bgppeers,ipaddresspools', '-o', 'name'), '')
})

async function installByOperator(): Promise<void> {
  await emptyCluster()
  await kubectl('apply', '-k', 'deploy/operator')
  await apply(metallbResource())
  await until(async () => (await globalObjects()).some(name => name.startsWith('validatingwebhook')), 'MetalLB')
}

for (const [name, order] of Object.entries(ORDERS))
  test(`the operator is deleted while MetalLB is installed: ${name}`, async () => {
    await installByOperator()
    await remove(order(manifest('operator')))
    await nothingIsLeft()
  })

const BY_GUIDE = removalScripts().manifests
/** The guide says to repeat some of its commands with these names. */
const FOR_FRR_K8S = BY_GUIDE.split('\n')
  .filter(line => line.includes('=metallb'))
  .join('\n')
  .replaceAll('app=metallb', 'app=frr-k8s')
  .replace('group=metallb.io', 'group=frrk8s.metallb.io')

test("the guide's commands remove the operator and what it has installed", async () => {
  await installByOperator()
  await configure(CONFIGURATION)
  await kubectl('delete', 'metallb', 'metallb')
  await shell(BY_GUIDE + FOR_FRR_K8S)
  await nothingIsLeft()
})

test("the guide's commands remove the flavour with frr-k8s", async () => {
  await emptyCluster()
  await kubectl('apply', '-k', 'deploy/frr-k8s')
  await configure(CONFIGURATION)
  await shell(BY_GUIDE + FOR_FRR_K8S)
  await nothingIsLeft()
})
