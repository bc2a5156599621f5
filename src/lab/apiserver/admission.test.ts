import assert from 'node:assert/strict'
import { after, before, beforeEach, describe, test } from 'node:test'
import type { Fields } from '../../core/collections/fields.ts'
import { call, type Reply } from './bare-client.ts'
import { fieldsAt, valueAt } from './object.ts'
import { type ApiServer, startApiServer } from './server.ts'
import { WebhookStub } from './webhook-stub.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'
const HOOKS = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations'
const ALL = { apiGroups: [''], apiVersions: ['v1'], operations: ['*'], resources: ['configmaps'] }
const DENIED = { allowed: false, status: { code: 403, message: 'no such thing' } }

describe('validating webhooks', () => {
  let server: ApiServer
  let hook: WebhookStub
  let serial = 0
  before(async () => {
    hook = await WebhookStub.start()
    const tokens = [{ token: 'jane-token', user: 'jane', groups: ['dev'] }]
    server = await startApiServer({ plainHttp: true, tokens, rbac: false })
  })
  after(async () => {
    await server.stop()
    await hook.stop()
  })
  beforeEach(async () => {
    await call(server, 'DELETE', HOOKS)
    hook.requests.length = 0
    hook.answer = () => ({ allowed: true })
  })

  async function configure(more: Fields, clientConfig?: Fields): Promise<void> {
    const client = clientConfig ?? { url: `${hook.url}/validate`, caBundle: hook.caBundle }
    const webhook = { name: 'v.example.com', clientConfig: client, rules: [ALL], sideEffects: 'None', ...more }
    const body = {
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'ValidatingWebhookConfiguration',
      metadata: { name: `hooks-${++serial}` },
      webhooks: [webhook],
    }
    assert.equal((await call(server, 'POST', HOOKS, { body })).code, 201)
  }
  const map = (name: string, more: Fields = {}): Fields => ({ metadata: { name, ...more }, data: { a: '1' } })
  const post = (name: string, more: Fields = {}): Promise<Reply> =>
    call(server, 'POST', MAPS, { body: map(name, more), token: 'jane-token' })

  test('a webhook receives the operation, the user, and the object before and after the write', async () => {
    await configure({})
    await post('reviewed')
    await call(server, 'PUT', `${MAPS}/reviewed`, { body: { ...map('reviewed'), data: { a: '2' } } })
    await call(server, 'DELETE', `${MAPS}/reviewed`)
    const [created, updated, deleted] = hook.requests
    const kind = { group: '', version: 'v1', kind: 'ConfigMap' }
    assert.deepEqual(created!.kind, kind)
    assert.deepEqual(created!.resource, { group: '', version: 'v1', resource: 'configmaps' })
    assert.deepEqual([created!.name, created!.namespace, created!.dryRun], ['reviewed', 'default', false])
    assert.deepEqual(created!.userInfo, { username: 'jane', groups: ['dev', 'system:authenticated'] })
    const operations = [created, updated, deleted].map(request => [
      request!.operation,
      valueAt(request, 'oldObject.data.a'),
      valueAt(request, 'object.data.a'),
    ])
    assert.deepEqual(operations, [
      ['CREATE', undefined, '1'],
      ['UPDATE', '1', '2'],
      ['DELETE', '2', undefined],
    ])
  })

  const REFUSALS: [name: string, answer: Fields, code: number, message: string][] = [
    ['with a status code', DENIED, 403, 'admission webhook "v.example.com" denied the request: no such thing'],
    [
      'without a status code',
      { allowed: false, status: { message: 'no' } },
      400,
      'admission webhook "v.example.com" denied the request: no',
    ],
    [
      'with a reason only',
      { allowed: false, status: { reason: 'Forbidden' } },
      400,
      'admission webhook "v.example.com" denied the request: Forbidden',
    ],
    [
      'without a status',
      { allowed: false },
      400,
      'admission webhook "v.example.com" denied the request without explanation',
    ],
  ]
  for (const [name, answer, code, message] of REFUSALS)
    test(`a denial ${name} is returned with the message of Kubernetes, and nothing is stored`, async () => {
      await configure({})
      hook.answer = () => answer
      const reply = await post('refused')
      assert.deepEqual([reply.code, reply.body.message], [code, message])
      assert.equal((await call(server, 'GET', `${MAPS}/refused`)).code, 404)
    })

  test('a denied update or deletion does not change the object', async () => {
    await post('kept')
    await configure({})
    hook.answer = () => DENIED
    const type = 'application/merge-patch+json'
    assert.equal(
      (await call(server, 'PATCH', `${MAPS}/kept`, { body: { data: { a: '2' } }, contentType: type })).code,
      403,
    )
    assert.equal((await call(server, 'DELETE', `${MAPS}/kept`)).code, 403)
    assert.equal((await call(server, 'DELETE', MAPS)).code, 403)
    assert.equal(valueAt((await call(server, 'GET', `${MAPS}/kept`)).body, 'data.a'), '1')
  })

  test('warnings of a webhook reach the client, with a denial too', async () => {
    await configure({})
    hook.answer = () => ({ allowed: true, warnings: ['old "field"', 'second'] })
    assert.equal((await post('warned')).headers.warning, '299 - "old \\"field\\"", 299 - "second"')
    hook.answer = () => ({ ...DENIED, warnings: ['think again'] })
    assert.equal((await post('warned-2')).headers.warning, '299 - "think again"')
  })

  const UNREACHABLE = 'Internal error occurred: failed calling webhook "v.example.com": failed to call webhook: '
  const BROKEN: [name: string, config: () => Fields, more: Fields, answer: Fields, message: RegExp][] = [
    [
      'connection refused',
      () => ({ url: 'https://127.0.0.1:1/validate' }),
      {},
      {},
      /Post "https:\/\/127\.0\.0\.1:1\/validate\?timeout=10s": connect ECONNREFUSED/,
    ],
    ['certificate of an unknown CA', () => ({ url: hook.url }), {}, {}, /certificate/],
    [
      'HTTP error',
      () => ({ url: hook.url, caBundle: hook.caBundle }),
      {},
      { httpStatus: 500 },
      /an error on the server/,
    ],
    [
      'response with a wrong uid',
      () => ({ url: hook.url, caBundle: hook.caBundle }),
      {},
      { uid: 'other', allowed: true },
      /expected response.uid="[^"]+", got "other"/,
    ],
    [
      'missing Service',
      () => ({ service: { namespace: 'default', name: 'none' } }),
      {},
      {},
      /service "none" not found/,
    ],
  ]
  for (const [name, config, more, answer, message] of BROKEN)
    test(`${name}: the write fails with failurePolicy Fail and succeeds with Ignore`, async () => {
      await configure({ failurePolicy: 'Fail', ...more }, config())
      hook.answer = () => answer
      const refused = await post('failing')
      assert.equal(refused.code, 500)
      assert.ok(String(refused.body.message).startsWith(UNREACHABLE), String(refused.body.message))
      assert.match(String(refused.body.message), message)
      await call(server, 'DELETE', HOOKS)
      await configure({ failurePolicy: 'Ignore', ...more }, config())
      assert.equal((await post(`passed-${serial}`)).code, 201)
    })

  test('a webhook call fails after timeoutSeconds without a response', async () => {
    await configure({ timeoutSeconds: 1 })
    let release = () => {}
    const released = new Promise<void>(resolve => {
      release = resolve
    })
    hook.answer = () => released.then(() => ({ allowed: true }))
    const { code, body } = await post('late')
    release()
    assert.equal(code, 500)
    assert.match(String(body.message), /validate\?timeout=1s": context deadline exceeded$/)
  })

  const MATCHES: [name: string, webhook: Fields, called: boolean][] = [
    ['a rule for another operation', { rules: [{ ...ALL, operations: ['UPDATE'] }] }, false],
    ['a rule for another group', { rules: [{ ...ALL, apiGroups: ['metallb.io'] }] }, false],
    ['a rule for any group', { rules: [{ ...ALL, apiGroups: ['*'] }] }, true],
    ['a rule for another resource', { rules: [{ ...ALL, resources: ['secrets'] }] }, false],
    ['a rule for any resource', { rules: [{ ...ALL, resources: ['*'] }] }, true],
    ['a rule for a subresource', { rules: [{ ...ALL, resources: ['configmaps/status'] }] }, false],
    ['a rule for another scope', { rules: [{ ...ALL, scope: 'Cluster' }] }, false],
    ['an objectSelector for its labels', { objectSelector: { matchLabels: { app: 'web' } } }, true],
    ['an objectSelector for other labels', { objectSelector: { matchLabels: { app: 'other' } } }, false],
    [
      'an objectSelector with In',
      { objectSelector: { matchExpressions: [{ key: 'app', operator: 'In', values: ['web'] }] } },
      true,
    ],
    [
      'an objectSelector with NotIn',
      { objectSelector: { matchExpressions: [{ key: 'app', operator: 'NotIn', values: ['web'] }] } },
      false,
    ],
    [
      'an objectSelector with Exists',
      { objectSelector: { matchExpressions: [{ key: 'app', operator: 'Exists' }] } },
      true,
    ],
    [
      'an objectSelector with DoesNotExist',
      { objectSelector: { matchExpressions: [{ key: 'app', operator: 'DoesNotExist' }] } },
      false,
    ],
    [
      'a namespaceSelector for its namespace',
      { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'default' } } },
      true,
    ],
    [
      'a namespaceSelector for another namespace',
      { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'x' } } },
      false,
    ],
  ]
  for (const [name, webhook, called] of MATCHES)
    test(`${name} ${called ? 'matches' : 'does not match'}`, async () => {
      await configure(webhook)
      assert.equal((await post(`by-${serial}`, { labels: { app: 'web' } })).code, 201)
      assert.equal(hook.requests.length, called ? 1 : 0)
    })

  test('a patch is applied again if the object changes while a webhook reviews it', async () => {
    await post('raced')
    await configure({})
    hook.answer = async ({ object }) => {
      if (hook.requests.length === 1)
        server.objects.put({
          apiVersion: 'v1',
          kind: 'ConfigMap',
          metadata: { name: 'raced' },
          data: { other: 'x' },
        } as never)
      return { allowed: fieldsAt(object as Fields, 'data').other !== 'refused' }
    }
    const options = { body: { data: { mine: 'y' } }, contentType: 'application/merge-patch+json' }
    const { body } = await call(server, 'PATCH', `${MAPS}/raced`, options)
    assert.deepEqual(body.data, { other: 'x', mine: 'y' })
    assert.equal(hook.requests.length, 2)
  })

  test('a dry run calls webhooks with dryRun set', async () => {
    await configure({})
    assert.equal((await call(server, 'POST', `${MAPS}?dryRun=All`, { body: map('dry') })).code, 201)
    assert.deepEqual(
      hook.requests.map(({ dryRun }) => dryRun),
      [true],
    )
    assert.equal((await call(server, 'GET', `${MAPS}/dry`)).code, 404)
  })
})

test('a webhook behind a Service is called at its endpoints or at the URL of the option webhookService', async t => {
  const hook = await WebhookStub.start()
  t.after(() => hook.stop())
  const webhookService = (namespace: string, name: string) =>
    name === 'elsewhere' ? `https://127.0.0.1:${namespace === 'default' ? hook.port : 1}` : undefined
  const server = await startApiServer({ plainHttp: true, webhookService, endpointSlices: false })
  t.after(() => server.stop())
  server.objects.put({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'hook', namespace: 'default' },
    spec: { ports: [{ name: 'https', port: 443, targetPort: 9443 }] },
  } as never)
  const config = (name: string) => ({
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name },
    webhooks: [
      {
        name: 'v.example.com',
        clientConfig: { service: { namespace: 'default', name, path: '/review' }, caBundle: hook.caBundle },
        rules: [ALL],
      },
    ],
  })
  await call(server, 'POST', HOOKS, { body: config('hook') })
  const paths: string[] = []
  hook.answer = (_request, path) => {
    paths.push(path)
    return { allowed: true }
  }
  const none = await call(server, 'POST', MAPS, { body: { metadata: { name: 'none' } } })
  assert.match(String(none.body.message), /no endpoints available for service "hook"/)
  server.objects.put({
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    addressType: 'IPv4',
    metadata: { name: 'hook-1', namespace: 'default', labels: { 'kubernetes.io/service-name': 'hook' } },
    endpoints: [
      { addresses: ['127.0.0.9'], conditions: { ready: false } },
      { addresses: ['127.0.0.1'], conditions: { ready: true } },
    ],
    ports: [{ name: 'https', port: hook.port }],
  } as never)
  assert.equal((await call(server, 'POST', MAPS, { body: { metadata: { name: 'found' } } })).code, 201)
  await call(server, 'DELETE', HOOKS)
  await call(server, 'POST', HOOKS, { body: config('elsewhere') })
  const { text } = await call(server, 'POST', MAPS, { body: { metadata: { name: 'hooked' } } })
  assert.match(
    text,
    /elsewhere\.default\.svc.*cert's altnames/i,
    'the certificate must be valid for the name of the Service',
  )
  assert.deepEqual(paths, ['/review?timeout=10s'])
})
