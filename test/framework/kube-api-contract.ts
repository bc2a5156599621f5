import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { type Access, Connection, Informers, KubeClient, loadAccess } from '../../src/adapters/kube/index.ts'
import { systemClock } from '../../src/adapters/system/clock.ts'
import { systemRandom } from '../../src/adapters/system/random.ts'
import { LOAD_BALANCERS, type SecretResource, secrets, services } from '../../src/api/index.ts'
import type { KubeObject, ResourceType } from '../../src/core/kubernetes/object.ts'
import { startApiServer } from '../../src/lab/apiserver/index.ts'
import { waitFor } from '../../src/lab/index.ts'
import type { Change, Informer, KubeApi, KubeError, ListOptions } from '../../src/ports/index.ts'
import { silent } from '../../src/ports/index.ts'

export interface KubeUnderTest {
  readonly api: KubeApi
  /** A running informer. */
  informer<T extends KubeObject>(type: ResourceType<T>, options?: ListOptions): Informer<T>
  close(): Promise<void>
}

/** The client with the embedded API server, over TLS and with credentials from a kubeconfig. */
export async function clientAndServer() {
  const server = await startApiServer()
  const dir = mkdtempSync(join(tmpdir(), 'kube-contract-'))
  writeFileSync(join(dir, 'config'), server.kubeconfig())
  const client = clientOf(await loadAccess({ kubeconfig: join(dir, 'config') }))
  const close = async () => {
    await client.close()
    await server.stop()
    rmSync(dir, { recursive: true })
  }
  return { ...client, close }
}

export function clientOf(access: Access): KubeUnderTest & { api: KubeClient; informers: Informers } {
  const connection = new Connection({ access, clock: systemClock })
  const api = new KubeClient(connection, systemRandom)
  const informers = new Informers({
    client: api,
    clock: systemClock,
    random: systemRandom,
    log: silent,
    streamsLists: true,
  })
  informers.start()
  return {
    api,
    informers,
    informer: (type, options) => informers.of(type, options),
    close: async () => {
      await informers.stop()
      connection.close()
    },
  }
}

const web = { namespace: 'default', name: 'web' }
const secret = (name: string, data: Record<string, string> = {}, labels?: Record<string, string>): SecretResource => ({
  metadata: { namespace: 'default', name, ...(labels && { labels }) },
  data,
})
const refusedAs = (code: KubeError['code']) => (error: KubeError) => error.name === 'KubeError' && error.code === code

/** The tests for every KubeApi and its informers: the fake, and the client with an API server. */
export function kubeContract(name: string, open: () => Promise<KubeUnderTest>): void {
  const withApi = (title: string, run: (api: KubeApi, all: KubeUnderTest) => Promise<void>) =>
    test(`${name}: ${title}`, async () => {
      const all = await open()
      try {
        await run(all.api, all)
      } finally {
        await all.close()
      }
    })

  withApi('a created object can be read, with the fields that the server adds', async api => {
    const created = await api.create(secrets, secret('web', { a: 'YQ==' }))
    assert.deepEqual([created.apiVersion, created.kind, created.data], ['v1', 'Secret', { a: 'YQ==' }])
    assert.ok(created.metadata.uid)
    assert.ok(created.metadata.resourceVersion)
    assert.deepEqual(await api.get(secrets, web), created)
  })

  withApi('get, replace, patch and delete of a missing object fail with NOT_FOUND', async api => {
    await assert.rejects(api.get(secrets, web), refusedAs('NOT_FOUND'))
    await assert.rejects(api.replace(secrets, secret('web')), refusedAs('NOT_FOUND'))
    await assert.rejects(api.patch(secrets, web, { type: 'merge', body: {} }), refusedAs('NOT_FOUND'))
    await assert.rejects(api.delete(secrets, web), refusedAs('NOT_FOUND'))
    assert.deepEqual(await api.list(secrets, { namespace: 'default' }), [])
  })

  withApi('creating an object twice fails with ALREADY_EXISTS', async api => {
    await api.create(secrets, secret('web'))
    await assert.rejects(api.create(secrets, secret('web')), refusedAs('ALREADY_EXISTS'))
  })

  withApi('generateName produces different names', async api => {
    const generated = { metadata: { namespace: 'default', generateName: 'l2-' } } as SecretResource
    const names = [await api.create(secrets, generated), await api.create(secrets, generated)].map(
      ({ metadata }) => metadata.name,
    )
    assert.match(names[0]!, /^l2-.+/)
    assert.notEqual(names[0], names[1])
  })

  withApi('replacing an old version fails with CONFLICT, and without a version it always succeeds', async api => {
    const first = await api.create(secrets, secret('web', { a: 'YQ==' }))
    const second = await api.replace(secrets, { ...first, data: { a: 'Yg==' } })
    assert.notEqual(second.metadata.resourceVersion, first.metadata.resourceVersion)
    await assert.rejects(api.replace(secrets, { ...first, data: { a: 'Yw==' } }), refusedAs('CONFLICT'))
    assert.deepEqual((await api.get(secrets, web)).data, { a: 'Yg==' })
    assert.deepEqual((await api.replace(secrets, secret('web', { a: 'ZA==' }))).data, { a: 'ZA==' })
  })

  withApi('a merge patch sets, keeps and removes fields, and fails with CONFLICT for an old version', async api => {
    const { metadata } = await api.create(secrets, secret('web', { a: 'YQ==', b: 'Yg==' }, { x: '1' }))
    const body = { metadata: { labels: { y: '2' } }, data: { a: null, c: 'Yw==' } }
    const patched = await api.patch(secrets, web, { type: 'merge', body })
    assert.deepEqual(
      [patched.data, patched.metadata.labels],
      [
        { b: 'Yg==', c: 'Yw==' },
        { x: '1', y: '2' },
      ],
    )
    const stale = { metadata: { resourceVersion: metadata.resourceVersion } }
    await assert.rejects(api.patch(secrets, web, { type: 'merge', body: stale }), refusedAs('CONFLICT'))
  })

  withApi('writing the subresource status changes only the status, with replace and patch', async api => {
    const spec = { type: 'LoadBalancer', ports: [{ port: 80 }] }
    const created = await api.create(services, { metadata: { ...web }, spec })
    const ingress = [{ ip: '192.0.2.1' }]
    const changed = {
      ...created,
      spec: { ...created.spec, ports: [{ port: 81 }] },
      status: { loadBalancer: { ingress } },
    }
    const written = await api.replace(services, changed, 'status')
    assert.equal(written.spec?.ports?.[0]?.port, 80)
    assert.equal(written.status?.loadBalancer?.ingress?.[0]?.ip, '192.0.2.1')
    const body = { spec: { ports: null }, status: { loadBalancer: { ingress: [{ ip: '192.0.2.2' }] } } }
    const patched = await api.patch(services, web, { type: 'merge', body }, 'status')
    assert.equal(patched.spec?.ports?.[0]?.port, 80)
    assert.equal(patched.status?.loadBalancer?.ingress?.[0]?.ip, '192.0.2.2')
  })

  withApi('delete checks the preconditions uid and resourceVersion', async api => {
    const { metadata } = await api.create(secrets, secret('web'))
    await assert.rejects(api.delete(secrets, web, { uid: 'another' }), refusedAs('CONFLICT'))
    await assert.rejects(api.delete(secrets, web, { resourceVersion: '1' }), refusedAs('CONFLICT'))
    await api.delete(secrets, web, { uid: metadata.uid!, resourceVersion: metadata.resourceVersion! })
    await assert.rejects(api.get(secrets, web), refusedAs('NOT_FOUND'))
  })

  withApi('list filters by namespace, labels and name', async api => {
    await api.create(secrets, secret('a', {}, { app: 'x' }))
    await api.create(secrets, secret('b', {}, { app: 'y' }))
    await api.create(secrets, secret('c'))
    const names = async (options: ListOptions) =>
      (await api.list(secrets, { namespace: 'default', ...options }))
        .map(({ metadata }) => metadata.name)
        .sort()
        .join()
    assert.equal(await names({}), 'a,b,c')
    assert.equal(await names({ labelSelector: 'app=x' }), 'a')
    assert.equal(await names({ labelSelector: '!app' }), 'c')
    assert.equal(await names({ labelSelector: 'app,app!=x,app in (x,y,y)' }), 'b')
    assert.equal(await names({ fieldSelector: 'metadata.name=b' }), 'b')
    assert.equal((await api.list(secrets, { namespace: 'kube-public' })).length, 0)
  })

  withApi('a Service is added to a selection by its type, and deleted in its last matching state', async (api, all) => {
    await api.create(services, { metadata: { ...web }, spec: { type: 'ClusterIP', ports: [{ port: 80 }] } })
    const informer = all.informer(services, { fieldSelector: LOAD_BALANCERS })
    await informer.whenSynced()
    const seen: string[] = []
    informer.subscribe(({ kind, object }) => void seen.push(`${kind} ${object.spec?.type}`))
    for (const type of ['NodePort', 'LoadBalancer', 'NodePort'])
      await api.patch(services, web, { type: 'merge', body: { spec: { type } } })
    await waitFor(() => seen.length >= 2, 'two changes')
    assert.deepEqual(seen, ['added LoadBalancer', 'deleted LoadBalancer'])
    assert.deepEqual([informer.get(web), informer.list()], [undefined, []])
  })

  withApi('an informer reports the existing objects, then every change in order', async (api, all) => {
    await api.create(secrets, secret('before'))
    const informer = all.informer(secrets, { namespace: 'default' })
    await informer.whenSynced()
    assert.equal(informer.synced, true)
    const seen: string[] = []
    const end = informer.subscribe((change: Change<SecretResource>) => {
      const values = change.kind === 'updated' ? `${change.before.data?.a} ${change.object.data?.a}` : ''
      seen.push(`${change.kind} ${change.object.metadata.name} ${values}`.trimEnd())
    })
    assert.deepEqual(seen, ['added before'])
    await api.create(secrets, secret('web', { a: 'YQ==' }))
    await api.patch(secrets, web, { type: 'merge', body: { data: { a: 'Yg==' } } })
    await api.delete(secrets, { namespace: 'default', name: 'before' })
    await waitFor(() => seen.length >= 4)
    assert.deepEqual(seen.slice(1), ['added web', 'updated web YQ== Yg==', 'deleted before'])
    assert.equal(informer.get(web)?.data?.a, 'Yg==')
    assert.deepEqual(
      informer.list().map(({ metadata }) => metadata.name),
      ['web'],
    )
    end()
    await api.delete(secrets, web)
    const other = all.informer(secrets, { namespace: 'default' })
    while (other.get(web) !== undefined || informer.get(web) !== undefined)
      await new Promise(resolve => setTimeout(resolve, 1))
    assert.equal(seen.length, 4, 'no change is reported after unsubscribing')
  })
}
