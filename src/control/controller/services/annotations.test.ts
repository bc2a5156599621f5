/** Tools that own a Service remove or change its annotations. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isDeepStrictEqual } from 'node:util'
import { recordsOf, services } from '../../../api/index.ts'
import {
  LAST_IPS_ANNOTATION,
  OWNER_ANNOTATION,
  POOL_ANNOTATION,
  type RecordName,
} from '../../../core/kubernetes/service.ts'
import { RECORDS } from '../../../core/kubernetes/service-records.ts'
import { poolOf, ServiceSetup } from '../../../testing/controller/service-setup.ts'

type Options = Parameters<typeof ServiceSetup.of>[1]

const lan = poolOf('lan', ['10.0.0.0/24'])
const POOL_ONLY = { [POOL_ANNOTATION]: 'lan' }
const BOTH = { ...POOL_ONLY, [LAST_IPS_ANNOTATION]: 'd/A=10.0.0.0' }

const stored = (setup: ServiceSetup) => recordsOf(setup.resource('A'))

async function setUp(options?: Options): Promise<ServiceSetup> {
  const setup = await ServiceSetup.of([lan], options)
  await setup.put('A')
  return setup
}

/** Like an operator: for some seconds, undoes each change of the annotations. */
async function enforce(setup: ServiceSetup, annotations: Record<string, string>, seconds = 20): Promise<void> {
  for (let second = 0; second < seconds; second++) {
    const resource = setup.resource('A')
    if (!isDeepStrictEqual(resource.metadata.annotations, annotations))
      setup.kube.put(services, { ...resource, metadata: { ...resource.metadata, annotations } })
    await setup.settle()
    await setup.advance(1000)
  }
}

async function restart({ controller, kube }: ServiceSetup, options?: Options): Promise<ServiceSetup> {
  await controller.stop()
  const next = await ServiceSetup.of([lan], { ...options, kube })
  await next.advance(1000)
  return next
}

const OPERATORS: [name: string, annotations: Record<string, string>, writes: number][] = [
  ["tolerates upstream's annotation", POOL_ONLY, 6],
  ['insists on an outdated copy', { ...POOL_ONLY, [LAST_IPS_ANNOTATION]: 'd/A=10.0.0.9' }, 6],
  ['tolerates no annotation', {}, 6],
]
for (const [name, annotations, writes] of OPERATORS)
  test(`an operator that ${name} has its way, also after a restart`, async () => {
    const setup = await setUp()
    await enforce(setup, annotations)
    assert.equal(setup.eventsOf('A').filter(event => /AnnotationContested.*last-ips/.test(event)).length, 1)
    const next = await restart(setup)
    assert.equal(next.writes, writes)
    assert.deepEqual(stored(next).annotations, annotations)
    assert.deepEqual(stored(next).records?.lastIps, { value: 'd/A=10.0.0.0', copy: 'AnnotationContested' })
  })

for (const conditions of [true, false])
  test(`a Service follows its renumbered pool at once during a dispute; conditions: ${conditions}`, async () => {
    const setup = await setUp({ conditions })
    await enforce(setup, {})
    assert.ok(setup.writes <= 6, `${setup.writes} writes`)
    await setup.setPools(poolOf('lan', ['10.1.0.0/24']))
    assert.equal(setup.ips('A'), '10.1.0.0')
    assert.doesNotMatch(setup.eventsOf('A').join(), /StatusContested/)
  })

test('a Service without annotations has the grace of its deleted pool', async () => {
  const setup = await setUp({ poolReturnGraceMs: 60_000 })
  await enforce(setup, {}, 70)
  await setup.setPools(poolOf('other', ['10.1.0.0/24']))
  await setup.advance(59_000)
  assert.equal(setup.ips('A'), '10.0.0.0')
  await setup.advance(1000)
  assert.equal(setup.ips('A'), '10.1.0.0')
})

test('a Service without annotations gets its last address back after a restart', async () => {
  const setup = await ServiceSetup.of([lan])
  await setup.put('A', { ips: '10.0.0.7' })
  await enforce(setup, {})
  await setup.setPools()
  assert.equal(setup.ips('A'), '')
  assert.equal((await restart(setup)).ips('A'), '10.0.0.7')
})

test('the annotations return after each occasional replacement', async () => {
  const setup = await setUp()
  for (let count = 0; count < 10; count++) {
    await enforce(setup, {}, 1)
    assert.deepEqual(stored(setup).annotations, BOTH)
    await setup.advance(60_000)
  }
  assert.doesNotMatch(setup.eventsOf('A').join(), /AnnotationContested/)
})

/** Stores the Service as another writer leaves it: with these annotations, and this condition. */
function putRecord(setup: ServiceSetup, annotations: Record<string, string>, name: RecordName, record: object): void {
  const { metadata, spec, status } = setup.resource('A')
  const type = RECORDS[name].condition
  const conditions = [
    ...status!.conditions!.filter(condition => condition.type !== type),
    { ...status!.conditions![0]!, type, ...record },
  ]
  setup.kube.put(services, { metadata: { ...metadata, annotations }, spec, status: { ...status, conditions } })
}

test("the owner's annotation returns in the same write, or speakers would elect anew", async () => {
  const setup = await setUp()
  putRecord(setup, {}, 'layer2Owner', { reason: 'Annotated', message: 'node2' })
  await setup.settle()
  assert.deepEqual(stored(setup).annotations, { ...BOTH, [OWNER_ANNOTATION]: 'node2' })
  assert.equal(setup.writes, 2)
})

test('the request to spread addresses is not undone', async () => {
  const setup = await setUp()
  putRecord(setup, { [LAST_IPS_ANNOTATION]: 'd/A=10.0.0.0' }, 'layer2Owner', { reason: 'Annotated', message: 'node2' })
  await setup.settle()
  assert.deepEqual(stored(setup).annotations, BOTH)
})

test('a copy that 0.3.0 gave up after one removal returns', async () => {
  const setup = await setUp()
  await setup.controller.stop()
  putRecord(setup, POOL_ONLY, 'lastIps', { reason: 'AnnotationOverridden', message: 'd/A=10.0.0.0' })
  assert.deepEqual(stored(await restart(setup)).annotations, BOTH)
})

test('a copy that was just written does not wait for a turn, or many disputes would each look occasional', async () => {
  const setup = await setUp()
  const resource = setup.resource('A')
  setup.kube.put(services, { ...resource, metadata: { ...resource.metadata, annotations: POOL_ONLY } })
  await setup.settle()
  assert.deepEqual(stored(setup).annotations, BOTH)
})

test('a copy that is set to the right value is kept up to date again', async () => {
  const setup = await setUp()
  await enforce(setup, POOL_ONLY)
  await enforce(setup, BOTH)
  await setup.put('A', { ips: '10.0.0.7' })
  assert.equal(stored(setup).annotations[LAST_IPS_ANNOTATION], 'd/A=10.0.0.7')
})

test('copies can be turned off, and on again', async () => {
  const off = await restart(await setUp(), { annotations: false })
  assert.deepEqual(stored(off).annotations, POOL_ONLY)
  assert.deepEqual(stored(off).records?.lastIps, { value: 'd/A=10.0.0.0', copy: 'AnnotationDisabled' })
  assert.deepEqual(stored(await restart(off)).annotations, BOTH)
})

test('without conditions no record stays in the status, where it would become outdated', async () => {
  const setup = await restart(await setUp(), { conditions: false })
  assert.deepEqual(stored(setup), { annotations: BOTH, records: undefined })
})

test('a stored copy that is newer than the record in the status is no dispute', async () => {
  const setup = await setUp()
  await setup.controller.stop()
  const { metadata, spec, status } = setup.resource('A')
  setup.kube.put(services, {
    metadata: { ...metadata, annotations: { ...POOL_ONLY, [LAST_IPS_ANNOTATION]: 'd/A=10.0.0.7' } },
    spec,
    status: { ...status, loadBalancer: { ingress: [{ ip: '10.0.0.7' }] } },
  })
  assert.deepEqual(stored(await restart(setup)).records?.lastIps, { value: 'd/A=10.0.0.7', copy: 'Annotated' })
})
