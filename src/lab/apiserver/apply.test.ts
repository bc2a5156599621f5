import assert from 'node:assert/strict'
import { after, before, beforeEach, describe, test } from 'node:test'
import { crds } from '../../api/crds.ts'
import type { Fields } from '../../core/collections/fields.ts'
import { call, type Reply } from './bare-client.ts'
import { listAt, valueAt } from './object.ts'
import { type ApiServer, startApiServer } from './server.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'
const SERVICES = '/api/v1/namespaces/default/services'
const POOLS = '/apis/metallb.io/v1beta1/namespaces/default/ipaddresspools'
const STATES = '/apis/metallb.io/v1beta1/namespaces/default/configurationstates'
const APPLY = 'application/apply-patch+yaml'

describe('server-side apply', () => {
  let server: ApiServer
  before(async () => {
    server = await startApiServer({ plainHttp: true, crds })
  })
  after(() => server.stop())
  beforeEach(async () => {
    for (const path of [MAPS, SERVICES, POOLS, STATES]) await call(server, 'DELETE', path)
  })

  const apply = (path: string, manager: string, body: Fields, query = ''): Promise<Reply> =>
    call(server, 'PATCH', `${path}/x?fieldManager=${manager}${query}`, { body, contentType: APPLY })
  const map = (data: Fields, metadata: Fields = {}): Fields => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'x', ...metadata },
    data,
  })
  const pool = (spec: Fields, metadata: Fields = {}): Fields => ({
    apiVersion: 'metallb.io/v1beta1',
    kind: 'IPAddressPool',
    metadata: { name: 'x', ...metadata },
    spec,
  })
  const service = (...ports: Fields[]): Fields => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'x' },
    spec: { ports },
  })
  const state = (...conditions: Fields[]): Fields => ({
    apiVersion: 'metallb.io/v1beta1',
    kind: 'ConfigurationState',
    metadata: { name: 'x' },
    status: { conditions },
  })
  const read = async (path: string) => (await call(server, 'GET', `${path}/x`)).body
  const managers = (body: Fields) =>
    listAt(body, 'metadata.managedFields').map(({ manager, operation, fieldsV1 }) => [manager, operation, fieldsV1])

  test('an apply creates a missing object and returns its managed fields', async () => {
    const { code, body } = await apply(POOLS, 'a', pool({ addresses: ['192.0.2.0/24'] }, { labels: { l: '1' } }))
    assert.equal(code, 201)
    const fields = { 'f:metadata': { 'f:labels': { 'f:l': {} } }, 'f:spec': { 'f:addresses': {} } }
    assert.deepEqual(managers(body), [['a', 'Apply', fields]])
    assert.equal(valueAt(body, 'spec.autoAssign'), true, 'defaults have no owner')
  })

  test('a repeated apply does not change the revision', async () => {
    await apply(MAPS, 'a', map({ k: '1' }))
    const body = [{ op: 'replace', path: '/metadata/managedFields/0/time', value: '2020-01-01T00:00:00Z' }]
    const earlier = await call(server, 'PATCH', `${MAPS}/x`, { body, contentType: 'application/json-patch+json' })
    const again = await apply(MAPS, 'a', map({ k: '1' }))
    assert.deepEqual([again.code, again.body.metadata], [200, earlier.body.metadata])
  })

  test('an apply removes fields that its manager no longer sets, unless another manager owns them', async () => {
    await apply(MAPS, 'a', map({ mine: '1', given: '2', shared: '3' }))
    await apply(MAPS, 'b', map({ shared: '3', yours: '4' }))
    await apply(MAPS, 'a', map({ mine: '1' }))
    assert.deepEqual((await read(MAPS)).data, { mine: '1', shared: '3', yours: '4' })
    await apply(MAPS, 'b', map({ yours: '4' }))
    assert.deepEqual((await read(MAPS)).data, { mine: '1', yours: '4' })
    await apply(MAPS, 'a', map({}))
    assert.deepEqual(
      managers(await read(MAPS)).map(([name]) => name),
      ['a', 'b'],
    )
  })

  test('a new value for a field of another manager is a conflict unless the apply is forced', async () => {
    await apply(MAPS, 'a', map({ k: '1', l: '1' }))
    const one = await apply(MAPS, 'b', map({ k: '2' }))
    assert.equal(one.code, 409)
    assert.equal(one.body.reason, 'Conflict')
    assert.equal(one.body.message, 'Apply failed with 1 conflict: conflict with "a": .data.k')
    const causes = [{ reason: 'FieldManagerConflict', message: 'conflict with "a"', field: '.data.k' }]
    assert.deepEqual(valueAt(one.body, 'details.causes'), causes)
    const two = await apply(MAPS, 'b', map({ k: '2', l: '2' }))
    assert.equal(two.body.message, 'Apply failed with 2 conflicts: conflicts with "a":\n- .data.k\n- .data.l')
    assert.deepEqual((await read(MAPS)).data, { k: '1', l: '1' })
    assert.equal((await apply(MAPS, 'b', map({ k: '2' }), '&force=true')).code, 200)
    const body = await read(MAPS)
    assert.deepEqual(body.data, { k: '2', l: '1' })
    assert.deepEqual(managers(body), [
      ['a', 'Apply', { 'f:data': { 'f:l': {} } }],
      ['b', 'Apply', { 'f:data': { 'f:k': {} } }],
    ])
  })

  test('two managers that apply the same value both own the field', async () => {
    await apply(MAPS, 'a', map({ k: '1' }))
    assert.equal((await apply(MAPS, 'b', map({ k: '1' }))).code, 200)
    assert.match(String((await apply(MAPS, 'a', map({ k: '2' }))).body.message), /conflict with "b": \.data\.k$/)
  })

  test('an update owns the fields that it changes, and conflicts name its version and time', async () => {
    await apply(POOLS, 'a', pool({ addresses: ['192.0.2.0/24'], autoAssign: true }))
    const patch = { body: { spec: { autoAssign: false } }, contentType: 'application/merge-patch+json' }
    await call(server, 'PATCH', `${POOLS}/x?fieldManager=editor`, patch)
    assert.deepEqual(managers(await read(POOLS)), [
      ['a', 'Apply', { 'f:spec': { 'f:addresses': {} } }],
      ['editor', 'Update', { 'f:spec': { 'f:autoAssign': {} } }],
    ])
    const { body } = await apply(POOLS, 'a', pool({ addresses: ['192.0.2.0/24'], autoAssign: true }))
    const expected =
      /^Apply failed with 1 conflict: conflict with "editor" using metallb\.io\/v1beta1 at 20\S+Z: \.spec\.autoAssign$/
    assert.match(String(body.message), expected)
  })

  test('the manager that creates a custom resource owns all its fields, defaults included', async () => {
    await call(server, 'POST', `${POOLS}?fieldManager=maker`, { body: pool({ addresses: ['192.0.2.0/24'] }) })
    const { message } = (await apply(POOLS, 'a', pool({ addresses: ['192.0.2.0/25'], autoAssign: false }))).body
    assert.match(
      String(message),
      /conflicts with "maker" using metallb\.io\/v1beta1 at \S+Z:\n- \.spec\.addresses\n- \.spec\.autoAssign$/,
    )
  })

  test('fields of built-in objects that were never applied belong to before-first-apply', async () => {
    await call(server, 'POST', MAPS, { body: map({ k: '1', l: '1' }) })
    const { message } = (await apply(MAPS, 'a', map({ k: '2' }))).body
    assert.equal(message, 'Apply failed with 1 conflict: conflict with "before-first-apply" using v1: .data.k')
    await apply(MAPS, 'a', map({ k: '1' }))
    await apply(MAPS, 'a', map({}))
    assert.deepEqual((await read(MAPS)).data, { k: '1', l: '1' })
  })

  test('list items merge by their keys, and a missing key has its default value', async () => {
    await apply(SERVICES, 'a', service({ name: 'web', port: 80, protocol: 'TCP' }))
    await apply(SERVICES, 'b', service({ name: 'dns', port: 53, protocol: 'UDP' }))
    const names = async () => listAt(await read(SERVICES), 'spec.ports').map(({ name }) => name)
    assert.deepEqual(await names(), ['web', 'dns'])
    const { message } = (
      await apply(SERVICES, 'b', service({ name: 'dns', port: 53, protocol: 'UDP' }, { name: 'api', port: 80 }))
    ).body
    assert.equal(message, 'Apply failed with 1 conflict: conflict with "a": .spec.ports[port=80,protocol="TCP"].name')
    await apply(SERVICES, 'a', service())
    assert.deepEqual(await names(), ['dns'])
  })

  test('a list item keeps its key fields while another manager owns a field of it', async () => {
    await apply(SERVICES, 'a', service({ name: 'web', port: 80 }))
    const body = { spec: { ports: [{ port: 80, appProtocol: 'http' }] } }
    const contentType = 'application/strategic-merge-patch+json'
    assert.equal((await call(server, 'PATCH', `${SERVICES}/x?fieldManager=b`, { body, contentType })).code, 200)
    await apply(SERVICES, 'a', { apiVersion: 'v1', kind: 'Service', metadata: { name: 'x' } })
    const [port] = listAt(await read(SERVICES), 'spec.ports')
    assert.deepEqual([port?.port, port?.appProtocol, port?.name], [80, 'http', undefined])
  })

  test('applies to a set add items, applies to an atomic list conflict as a whole', async () => {
    await apply(MAPS, 'a', map({}, { finalizers: ['example.com/a'] }))
    await apply(MAPS, 'b', map({}, { finalizers: ['example.com/b'] }))
    assert.deepEqual(valueAt(await read(MAPS), 'metadata.finalizers'), ['example.com/a', 'example.com/b'])
    for (const manager of ['a', 'b']) await apply(MAPS, manager, map({}))
    assert.equal(valueAt(await read(MAPS), 'metadata.finalizers'), undefined)
    await apply(POOLS, 'a', pool({ addresses: ['192.0.2.0/24'] }))
    assert.match(
      String((await apply(POOLS, 'b', pool({ addresses: ['198.51.100.0/24'] }))).body.message),
      /conflict with "a": \.spec\.addresses$/,
    )
  })

  test('the status is applied separately, and conditions merge by their type', async () => {
    const condition = (type: string, status = 'True') => ({
      type,
      status,
      reason: 'R',
      message: '',
      lastTransitionTime: '2026-01-01T00:00:00Z',
    })
    await apply(STATES, 'a', state(condition('One')))
    assert.equal((await read(STATES)).status, undefined)
    const applyStatus = (manager: string, ...conditions: Fields[]) =>
      call(server, 'PATCH', `${STATES}/x/status?fieldManager=${manager}`, {
        body: state(...conditions),
        contentType: APPLY,
      })
    assert.equal((await applyStatus('a', condition('One'))).code, 200)
    assert.equal((await applyStatus('b', condition('Two'))).code, 200)
    assert.deepEqual(
      listAt(await read(STATES), 'status.conditions').map(({ type }) => type),
      ['One', 'Two'],
    )
    const { message } = (await applyStatus('b', condition('One', 'False'))).body
    assert.match(
      String(message),
      /conflict with "a" with subresource "status": \.status\.conditions\[type="One"\]\.status$/,
    )
  })

  const LAST = 'kubectl.kubernetes.io/last-applied-configuration'
  for (const [last, code] of [
    ['192.0.2.0/24', 200],
    ['192.0.2.0/26', 409],
  ] as const)
    test(`kubectl gets ${code} for changing 192.0.2.0/24 when its last client-side apply had ${last}`, async () => {
      const annotations = { [LAST]: JSON.stringify(pool({ addresses: [last] })) }
      const body = pool({ addresses: ['192.0.2.0/24'] }, { annotations })
      await call(server, 'POST', `${POOLS}?fieldManager=kubectl-client-side-apply`, { body })
      assert.equal((await apply(POOLS, 'other', pool({ addresses: ['192.0.2.0/25'] }))).code, 409)
      assert.equal((await apply(POOLS, 'kubectl', pool({ addresses: ['192.0.2.0/25'] }))).code, code)
    })

  const REFUSALS: [name: string, path: string, body: Fields, code: number, message: RegExp][] = [
    [
      'an apply without a field manager',
      `${MAPS}/x`,
      map({}),
      422,
      /^PatchOptions\.meta\.k8s\.io "" is invalid: fieldManager: Required value: is required for apply patch$/,
    ],
    ['an apply without a kind', `${MAPS}/x?fieldManager=a`, { metadata: {} }, 400, /needs apiVersion and kind/],
    [
      'an apply with managedFields',
      `${MAPS}/x?fieldManager=a`,
      map({}, { managedFields: [] }),
      400,
      /^metadata\.managedFields must be nil$/,
    ],
    [
      'an apply that violates the schema',
      `${POOLS}/x?fieldManager=a`,
      pool({ addresses: 'all' }),
      422,
      /spec\.addresses in body must be of type array/,
    ],
    [
      'an apply with an outdated resourceVersion',
      `${MAPS}/there?fieldManager=a`,
      map({ k: '9' }, { name: 'there', resourceVersion: '1' }),
      409,
      /has been modified/,
    ],
  ]
  for (const [name, path, body, code, message] of REFUSALS)
    test(`${name} is refused with ${code}`, async () => {
      await call(server, 'POST', MAPS, { body: { metadata: { name: 'there' } } })
      const reply = await call(server, 'PATCH', path, { body, contentType: APPLY })
      assert.equal(reply.code, code, reply.text)
      assert.match(String(reply.body.message), message)
    })

  test('a patch of managedFields moves fields to another manager, as kubectl does on its first apply', async () => {
    await call(server, 'POST', `${POOLS}?fieldManager=old`, { body: pool({ addresses: ['192.0.2.0/24'] }) })
    const managedFields = listAt(await read(POOLS), 'metadata.managedFields').map(entry => ({
      ...entry,
      manager: 'new',
      operation: 'Apply',
    }))
    const body = [{ op: 'replace', path: '/metadata/managedFields', value: managedFields }]
    await call(server, 'PATCH', `${POOLS}/x?fieldManager=old`, { body, contentType: 'application/json-patch+json' })
    assert.deepEqual(
      managers(await read(POOLS)).map(([name, how]) => [name, how]),
      [['new', 'Apply']],
    )
    assert.equal((await apply(POOLS, 'new', pool({ addresses: ['192.0.2.0/25'] }))).code, 200)
  })
})
