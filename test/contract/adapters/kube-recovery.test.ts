import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { Connection, Informers, KubeClient } from '../../../src/adapters/kube/index.ts'
import { systemClock } from '../../../src/adapters/system/clock.ts'
import { systemRandom } from '../../../src/adapters/system/random.ts'
import { type SecretResource, secrets } from '../../../src/api/index.ts'
import { type ApiServer, startApiServer } from '../../../src/lab/apiserver/index.ts'
import { waitFor } from '../../../src/lab/wait.ts'
import { silent } from '../../../src/ports/index.ts'

/** Failures that need an API server. The scripted one of reflector.test.ts covers the others. */
const disturbances: [string, (server: ApiServer) => void | Promise<void>][] = [
  ['watches end', server => server.dropWatches()],
  ['watches end with 410', server => server.dropWatches('gone')],
  ['the server restarts', server => server.restart()],
  [
    'the server restarts without its history',
    async server => {
      await server.stop()
      server.objects.put(secretOf('while-away', 'YQ=='))
      server.compact()
      await server.listen()
    },
  ],
]

function secretOf(name: string, value: string) {
  return { apiVersion: 'v1', kind: 'Secret', metadata: { namespace: 'default', name }, data: { a: value } }
}

async function watchSecrets(t: TestContext) {
  const server = await startApiServer()
  const access = {
    source: 'test',
    server: new URL(server.url),
    tls: { ca: server.caPem, rejectUnauthorized: true },
    identity: async () => ({ token: 'admin-token' }),
    renew: () => false,
  }
  const connection = new Connection({ access, clock: systemClock })
  const client = new KubeClient(connection, systemRandom)
  const informers = new Informers({
    client,
    clock: systemClock,
    random: systemRandom,
    log: silent,
    streamsLists: true,
  })
  t.after(async () => {
    await informers.stop()
    connection.close()
    await server.stop()
  })
  const informer = informers.of(secrets, { namespace: 'default' })
  informers.start()
  return { server, client, informers, informer }
}

for (const [name, disturb] of disturbances)
  test(`an informer has all objects again after: ${name}`, async t => {
    const { server, client, informers, informer } = await watchSecrets(t)
    for (const secret of ['kept', 'gone']) await client.create(secrets, secretOf(secret, 'YQ==') as SecretResource)
    await waitFor(() => informer.list().length === 2)
    assert.equal(server.requests.get('list secrets'), undefined, 'the list was streamed')
    const changes: string[] = []
    informer.subscribe(({ kind, object }) => void changes.push(`${kind} ${object.metadata.name}`))
    changes.length = 0
    await disturb(server)
    server.objects.delete(secrets, { namespace: 'default', name: 'gone' })
    server.objects.put(secretOf('last', 'YQ=='))
    await waitFor(() => changes.includes('added last') && changes.includes('deleted gone'))
    assert.equal(changes.includes('deleted kept') || changes.includes('added kept'), false)
    const stored = await client.list(secrets, { namespace: 'default' })
    assert.deepEqual(
      informer
        .list()
        .map(({ metadata }) => metadata.name)
        .sort(),
      stored.map(({ metadata }) => metadata.name).sort(),
    )
    assert.equal(informers.ready(), true)
    let isBehind = false
    informers.onBehind(() => {
      isBehind = informers.isBehind()
    })
    await server.stop()
    await waitFor(() => isBehind)
  })

test('watches that are still catching up keep their new connection when they are told to reconnect again', async t => {
  const { client, informers, informer } = await watchSecrets(t)
  await informer.whenSynced()
  const close = t.mock.method(client.connection, 'close')
  informers.reconnect()
  await waitFor(() => !informers.isBehind())
  const isBehind = t.mock.method(informers, 'isBehind', () => true)
  informers.reconnect()
  assert.equal(close.mock.callCount(), 1)
  isBehind.mock.restore()
  informers.reconnect()
  assert.equal(close.mock.callCount(), 2)
})
