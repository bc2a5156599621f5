/** Compares `validate` and `plan -f` with the API server, the webhook and the controller. `SEED=7` runs one seed. */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { before, test } from 'node:test'
import { bgpAdvertisements, bgpPeers, ipAddressPools, services } from '../../../src/api/index.ts'
import { planCommand } from '../../../src/apps/cli/plan/command.ts'
import type { ServiceJson } from '../../../src/apps/cli/plan/print.ts'
import { validateCommand } from '../../../src/apps/cli/validate/command.ts'
import type { KubeObject, ResourceType } from '../../../src/core/kubernetes/object.ts'
import type { Verdict } from '../../../src/inspect/validate/index.ts'
import { waitFor } from '../../../src/lab/index.ts'
import { SERVICE_VARIANTS, variantService } from '../../../src/testing/kubernetes/service-variants.ts'
import { captureOutput } from '../../../src/testing/system/captured-output.ts'
import { apply, configure, dir, kube, kubectl, NAMESPACE, rolledOut } from '../../framework/kubernetes/cluster.ts'
import { install } from '../../framework/kubernetes/installation.ts'
import { LAYER_2 } from '../../framework/workloads/index.ts'
import { competingObjects, NAMESPACES, NODE_LABELS, SMALL_POOL, seededObjects } from './seeded-files.ts'

const SEEDS = process.env.SEED ? [Number(process.env.SEED)] : Array.from({ length: 60 }, (_, index) => index + 1)
const TYPES: readonly ResourceType[] = [ipAddressPools, bgpAdvertisements, bgpPeers, services]

const typeOf = ({ kind }: KubeObject) => TYPES.find(type => type.kind === kind)!
const yamlOf = (objects: readonly KubeObject[]) => objects.map(object => JSON.stringify(object)).join('\n---\n')

/** What files usually leave out. */
let surroundings: KubeObject[]

before(async () => {
  await install('native')
  // The webhook has more rules for peers in this mode.
  await kubectl('set', 'env', 'deployment/controller', 'METALLB_BGP_TYPE=frr-k8s')
  await kubectl('delete', 'daemonset/speaker')
  await kubectl('label', 'nodes', '--all', ...Object.entries(NODE_LABELS).map(label => label.join('=')))
  await apply(yamlOf(NAMESPACES))
  await rolledOut()
  await configure(LAYER_2)
  await kubectl('delete', 'ipaddresspools,l2advertisements', '--all')
  surroundings = [...NAMESPACES, ...JSON.parse(await kubectl('get', 'nodes,servicecidrs', '--output=json')).items]
})

async function run(command: typeof planCommand, objects: readonly KubeObject[], ...flags: string[]) {
  const file = join(dir, 'seeded.yaml')
  writeFileSync(file, yamlOf(objects))
  return JSON.parse((await captureOutput(() => command(['-f', file, '-o', 'json', ...flags]))).out)
}

function validate(objects: readonly KubeObject[]): Promise<Omit<Verdict, 'config'>> {
  return run(validateCommand, objects, '--bgp-mode=frr-k8s')
}

/** The names of the Services that get no address according to `validate`. */
async function warnedOf(objects: readonly KubeObject[]): Promise<string[]> {
  const { problems } = await validate(objects)
  return [...new Set(problems.filter(({ message }) => message.startsWith('gets no address')).map(({ name }) => name))]
}

function pendingAmong(objects: readonly KubeObject[], addresses: readonly string[][]): string[] {
  const names = objects.filter(({ kind }) => kind === 'Service').map(({ metadata }) => metadata.name)
  return names.filter((_, index) => addresses[index]!.length === 0)
}

/** The addresses of each Service. */
async function plan(objects: readonly KubeObject[]): Promise<{ addresses: unknown[]; assumptions: string[] }> {
  const planned: { services: ServiceJson[]; assumptions: string[] } = await run(planCommand, objects)
  const byName = planned.services.toSorted((a, b) => a.name.localeCompare(b.name))
  return { addresses: byName.map(({ addresses }) => addresses), assumptions: planned.assumptions }
}

/** Creates the objects one after another until one is refused, and deletes them again. */
async function tryInCluster(objects: readonly KubeObject[]): Promise<{ refusal?: string; addresses: string[][] }> {
  const created: KubeObject[] = []
  const addresses: string[][] = []
  try {
    for (const object of objects) {
      if (object.kind === 'Service') await poolsInForce()
      await kube.create(typeOf(object), object)
      created.unshift(object)
      if (object.kind === 'Service') addresses.push(await allocationOf(object))
    }
    return { addresses }
  } catch (error) {
    if (!/denied the request|is invalid/.test(String(error))) throw error
    return { refusal: String(error), addresses }
  } finally {
    for (const object of created) await kube.delete(typeOf(object), object.metadata)
  }
}

function poolsInForce(): Promise<unknown> {
  const haveStatus = async () => (await kube.list(ipAddressPools, { namespace: NAMESPACE })).every(pool => pool.status)
  return waitFor(haveStatus, 'the controller to read the pools')
}

function allocationOf({ metadata }: KubeObject): Promise<string[]> {
  return waitFor(async () => {
    const { conditions, loadBalancer } = (await kube.get(services, metadata)).status ?? {}
    return conditions && (loadBalancer?.ingress ?? []).map(({ ip }) => ip!)
  }, `a decision on ${metadata.name}`)
}

/** Whether the assumption is false in this cluster, where `shop` has a label and IPv4 is the primary family. */
function isFalse(assumption: string, trueOnes: readonly string[]): boolean {
  return (
    assumption.startsWith('Namespace shop') || (/: IPv6 is assumed/.test(assumption) && !trueOnes.includes(assumption))
  )
}

for (const seed of SEEDS)
  test(`seed ${seed}`, async t => {
    const objects = seededObjects(seed)
    const complete = [...objects, ...surroundings]
    const { refusal, addresses } = await tryInCluster(objects)
    const isAdmitted = refusal === undefined
    t.diagnostic(refusal ?? JSON.stringify(addresses))

    assert.equal((await validate(complete)).valid, isAdmitted)
    const { valid, notes } = await validate(objects)
    if (valid !== isAdmitted) assert.match(notes.join(), valid ? /to select different nodes/ : /to match some node/)
    if (!isAdmitted) return

    const informed = await plan(complete)
    assert.deepEqual(informed.addresses, addresses)
    const pending = pendingAmong(objects, addresses)
    assert.deepEqual(await warnedOf(complete), pending)
    if (!valid) return
    const alone = await plan(objects)
    if (alone.assumptions.some(one => isFalse(one, informed.assumptions))) return
    assert.deepEqual(alone.addresses, addresses)
    for (const name of await warnedOf(objects)) assert.ok(pending.includes(name), `${name} has an address`)
  })

for (const seed of SEEDS.slice(0, 20))
  test(`competing Services, seed ${seed}`, async t => {
    const objects = competingObjects(seed)
    const { refusal, addresses } = await tryInCluster(objects)
    t.diagnostic(JSON.stringify(addresses))
    assert.equal(refusal, undefined)
    assert.deepEqual((await plan(objects)).addresses, addresses)
    assert.deepEqual(await warnedOf(objects), pendingAmong(objects, addresses))
  })

for (const [, ...fields] of SERVICE_VARIANTS)
  test(`a Service with ${JSON.stringify(fields)}`, async t => {
    const objects = [SMALL_POOL, variantService(...fields)]
    const { refusal } = await tryInCluster(objects)
    t.diagnostic(refusal ?? 'accepted')
    assert.equal((await validate(objects)).valid, refusal === undefined)
  })
