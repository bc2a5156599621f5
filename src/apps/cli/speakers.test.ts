import assert from 'node:assert/strict'
import { X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import type { RequestListener } from 'node:http'
import { createServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, describe, type TestContext, test } from 'node:test'
import { selfSigned } from '../../adapters/http/index.ts'
import { Connection, loadAccess } from '../../adapters/kube/index.ts'
import { systemClock } from '../../adapters/system/clock.ts'
import { configurationStateCrd, type PodResource } from '../../api/index.ts'
import { type ApiServer, startApiServer } from '../../lab/apiserver/index.ts'
import { KubeError } from '../../ports/index.ts'
import { speakerClient } from './speakers.ts'

const NAMESPACE = 'metallb-system'
const SESSIONS = '{"node":"n1","bgp":{"neighbors":[]}}'
const pair = selfSigned(['localhost'], Date.now())
const published = new X509Certificate(pair.cert).fingerprint256

const role = (name: string, rule: object, user: string) => [
  {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRole',
    metadata: { name },
    rules: [rule],
  },
  {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRoleBinding',
    metadata: { name },
    subjects: [{ kind: 'User', name: user }],
    roleRef: { kind: 'ClusterRole', name },
  },
]

interface Asking {
  readonly kubeconfig?: string
  readonly answer?: RequestListener
  readonly flags?: object
  readonly isRepeated?: boolean
}

describe('asking speakers', () => {
  const dir = mkdtempSync(join(tmpdir(), 'speakers-'))
  let api: ApiServer
  let pod: PodResource

  before(async () => {
    const tokens = ['jane', 'joe'].map(user => ({ token: `token of ${user}`.replaceAll(' ', '-'), user }))
    api = await startApiServer({ crds: [configurationStateCrd], tokens })
    const reading = { apiGroups: ['metallb.io'], resources: ['configurationstates'], verbs: ['list'] }
    const forwarding = { apiGroups: [''], resources: ['pods/portforward'], verbs: ['get', 'create'] }
    for (const object of [
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: NAMESPACE } },
      { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'speaker', namespace: NAMESPACE } },
      ...role('read', reading, 'jane'),
      ...role('forward', forwarding, 'jane'),
      ...role('read-only', reading, 'joe'),
    ])
      api.objects.put(object)
    pod = api.objects.put({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'speaker-n1', namespace: NAMESPACE, labels: { component: 'speaker' } },
      spec: { nodeName: 'n1', serviceAccountName: 'speaker' },
      status: { phase: 'Running', podIP: '127.0.0.1' },
    }) as unknown as PodResource
  })
  after(async () => {
    await api.stop()
    rmSync(dir, { recursive: true })
  })

  const publish = (fingerprint: string | undefined, annotations: Record<string, string> = {}) => {
    if (fingerprint !== undefined) annotations['metallb.io/certificate-sha256'] = fingerprint
    api.objects.put({
      apiVersion: 'metallb.io/v1beta1',
      kind: 'ConfigurationState',
      metadata: {
        name: 'speaker-n1',
        namespace: NAMESPACE,
        ownerReferences: [{ apiVersion: 'v1', kind: 'Pod', name: 'speaker-n1', uid: pod.metadata.uid! }],
        annotations,
      },
    })
  }

  /** Queries the speaker. Returns its state or the error, and the authorization headers that it received. */
  const ask = async (t: TestContext, given: Asking = {}) => {
    const tokens: (string | undefined)[] = []
    const server = createServer(pair, (request, response) => {
      tokens.push(request.headers.authorization)
      const { answer = () => response.end(SESSIONS) } = given
      answer(request, response)
    })
    server.listen(0, '127.0.0.1')
    await once(server, 'listening')
    t.after(() => server.close())
    const port = String((server.address() as AddressInfo).port)
    const file = join(dir, 'config')
    writeFileSync(file, given.kubeconfig ?? api.kubeconfig())
    const values = { port, 'insecure-skip-speaker-tls-verify': false, ...given.flags }
    const client = speakerClient(await loadAccess({ kubeconfig: file }), values)
    if (given.isRepeated) await client.sessions([pod])
    const [result, ...more] = await client.sessions([pod])
    assert.deepEqual([result?.node, more], ['n1', []])
    const { state } = result!
    return { result: state instanceof KubeError ? `${state.code} ${state.message}` : state, tokens }
  }

  test('a speaker with the published certificate gets the token of the user', async t => {
    publish(published)
    const { result, tokens } = await ask(t)
    assert.deepEqual(result, JSON.parse(SESSIONS))
    assert.deepEqual(tokens, ['Bearer admin-token'])
  })

  test('the certificate that a Pod has published under its UID comes first, as for a standby controller', async t => {
    publish('AA:BB', { [`certificate-sha256.metallb.io/${pod.metadata.uid}`]: published })
    assert.deepEqual((await ask(t)).result, JSON.parse(SESSIONS))
  })

  test('with a client certificate a token of the service account is sent', async t => {
    publish(published)
    const { result, tokens } = await ask(t, { kubeconfig: await api.certificateKubeconfig('root', ['system:masters']) })
    assert.deepEqual(result, JSON.parse(SESSIONS))
    assert.match(tokens[0]!, /^Bearer (?!admin-token)\S{20,}$/)
  })

  test("the account metallbctl comes first, the Pod's only if it is missing or forbidden", async t => {
    publish(published)
    const admin = join(dir, 'admin')
    writeFileSync(admin, api.kubeconfig())
    const accountOf = async (user: string, groups: string[] = []) => {
      const { result, tokens } = await ask(t, { kubeconfig: await api.certificateKubeconfig(user, groups) })
      assert.deepEqual(result, JSON.parse(SESSIONS))
      const connection = new Connection({ access: await loadAccess({ kubeconfig: admin }), clock: systemClock })
      const body = JSON.stringify({ spec: { token: tokens[0]!.replace('Bearer ', '') } })
      const { text } = await connection.request({
        method: 'POST',
        path: '/apis/authentication.k8s.io/v1/tokenreviews',
        body,
      })
      return JSON.parse(text).status.user.username.split(':').at(-1)
    }
    assert.equal(await accountOf('root', ['system:masters']), 'speaker')
    api.objects.put({
      apiVersion: 'v1',
      kind: 'ServiceAccount',
      metadata: { name: 'metallbctl', namespace: NAMESPACE },
    })
    assert.equal(await accountOf('root', ['system:masters']), 'metallbctl')
    const named = { apiGroups: [''], resources: ['*'], resourceNames: ['speaker', 'speaker-n1'], verbs: ['*'] }
    const listing = { apiGroups: ['metallb.io'], resources: ['*'], verbs: ['list'] }
    for (const object of [...role('named', named, 'jim'), ...role('list', listing, 'jim')]) api.objects.put(object)
    assert.equal(await accountOf('jim'), 'speaker')
  })

  for (const [code, message] of [
    ['needsPost', /^FORBIDDEN no: 403, the user needs permission to post the path/],
    ['turnedOff', /^FORBIDDEN no$/],
  ] as const)
    test(`a refusal with the code ${code} does not advise the permission to get`, async t => {
      publish(published)
      const answer: RequestListener = (_request, response) =>
        response.writeHead(403, { 'metallb-error': code }).end('no')
      assert.match(String((await ask(t, { answer })).result), message)
    })

  test('without permission to request a token nothing is sent, and the error says so', async t => {
    publish(published)
    const { result, tokens } = await ask(t, { kubeconfig: await api.certificateKubeconfig('jane') })
    assert.match(
      String(result),
      /^FORBIDDEN speakers accept only tokens.*cannot create resource "serviceaccounts\/token"/,
    )
    assert.deepEqual(tokens, [])
  })

  test('a token that only a proxy knows is replaced by one of the service account', async t => {
    publish(published)
    const answer: RequestListener = ({ headers }, response) =>
      response.writeHead(headers.authorization === 'Bearer admin-token' ? 401 : 200).end(SESSIONS)
    const { result, tokens } = await ask(t, { answer, isRepeated: true })
    assert.deepEqual(result, JSON.parse(SESSIONS))
    assert.deepEqual(tokens, ['Bearer admin-token', tokens[1], tokens[1]])
  })

  test('a user whose token is refused, and who may request no other, is told both', async t => {
    publish(published)
    const answer: RequestListener = (_request, response) => response.writeHead(401).end()
    const { result, tokens } = await ask(t, { answer, kubeconfig: api.kubeconfig('jane') })
    assert.match(String(result), /^UNAUTHORIZED the speaker does not accept the token: 401.*"serviceaccounts\/token"/)
    assert.equal(tokens.length, 1)
  })

  test('without permission to forward ports the error says so', async t => {
    publish(published)
    const { result } = await ask(t, { kubeconfig: api.kubeconfig('joe') })
    assert.match(
      String(result),
      /^FORBIDDEN GET \S+\/speaker-n1\/portforward: .*cannot \w+ resource "pods\/portforward"/,
    )
  })

  for (const [what, fingerprint, message] of [
    ['another certificate', 'AA:BB', /^UNAUTHORIZED the certificate is not the one that the speaker published/],
    [
      'no certificate',
      undefined,
      /^UNAUTHORIZED the speaker has published no certificate in .*: to trust it, use --speaker-ca/,
    ],
  ] as const)
    test(`a speaker that published ${what} gets no token, unless a flag allows it`, async t => {
      publish(fingerprint)
      const { result, tokens } = await ask(t)
      assert.match(String(result), message)
      assert.deepEqual(tokens, [])
      const ca = join(dir, 'speaker.pem')
      writeFileSync(ca, pair.cert)
      for (const flags of [{ 'insecure-skip-speaker-tls-verify': true }, { 'speaker-ca': ca }])
        assert.deepEqual((await ask(t, { flags })).result, JSON.parse(SESSIONS))
      writeFileSync(ca, selfSigned(['localhost'], Date.now()).cert)
      assert.match(String((await ask(t, { flags: { 'speaker-ca': ca } })).result), /self-signed certificate/)
    })

  test('the error names the permissions that the speaker lacks to check a token', async t => {
    publish(published)
    const answer: RequestListener = (_request, response) =>
      response.writeHead(500, { 'metallb-error': 'reviewForbidden' }).end('Authentication failed')
    assert.match(String((await ask(t, { answer })).result), /may not create tokenreviews and subjectaccessreviews/)
  })

  const answers: [string, number, string, RegExp][] = [
    ['401', 401, 'Unauthorized', /^UNAUTHORIZED the speaker does not accept the token: 401/],
    ['403', 403, 'Authorization denied for user U', /^FORBIDDEN Authorization denied for user U: 403, .*debug/],
    ['404', 404, '404 page not found', /^NOT_FOUND the speaker does not serve \/debug\/v1\/state: 404/],
    ['500', 500, 'oh', /^SERVER HTTP status 500: oh/],
    ['500 without a code', 500, 'Authentication failed', /^SERVER HTTP status 500: Authentication failed/],
    ['an older speaker', 200, '{"node":"n1"}', /^MALFORMED this version cannot read the answer of the speaker: bgp: /],
    ['no JSON', 200, 'hello', /^MALFORMED the answer of the speaker is not JSON: /],
  ]
  for (const [what, status, text, message] of answers)
    test(`the error names the answer: ${what}`, async t => {
      publish(published)
      const answer: RequestListener = (_request, response) => response.writeHead(status).end(text)
      assert.match(String((await ask(t, { answer })).result), message)
    })

  test('the code of a speaker says that it cannot check permissions, whatever its text', async t => {
    publish(published)
    const answer: RequestListener = (_request, response) =>
      response.writeHead(500, { 'metallb-error': 'accessNotChecked' }).end('oh')
    assert.match(String((await ask(t, { answer })).result), /500: it cannot check your permissions with the API server/)
  })

  test('the error names a closed port', async t => {
    publish(published)
    assert.match(String((await ask(t, { flags: { port: '1' } })).result), /^\w+ nothing listens on port 1 of its Pod$/)
  })
})
