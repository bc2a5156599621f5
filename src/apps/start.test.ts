import assert from 'node:assert/strict'
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { type TestContext, test } from 'node:test'
import { crds, type PodResource } from '../api/index.ts'
import { startApiServer } from '../lab/apiserver/index.ts'
import { NAMESPACE, startController } from '../testing/controller/controller-process.ts'

/** Accepts connections but does not answer until `forwardTo` is called, like a load balancer without API servers. */
async function loadBalancer(t: TestContext) {
  const sockets = new Set<Socket>()
  let backend: number | undefined
  const server = createServer(socket => {
    const ends = backend === undefined ? [socket] : [socket, connect(backend, '127.0.0.1')]
    for (const end of ends) sockets.add(end.on('error', () => {}))
    if (ends[1] !== undefined) socket.pipe(ends[1]).pipe(socket)
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  t.after(() => {
    server.close()
    for (const socket of sockets) socket.destroy()
  })
  const forwardTo = (port: number) => {
    backend = port
  }
  return { port: (server.address() as AddressInfo).port, forwardTo }
}

function bareKubeconfig(port: number): string {
  const cluster = { server: `http://127.0.0.1:${port}` }
  return JSON.stringify({
    clusters: [{ name: 'c', cluster }],
    users: [{ name: 'u', user: { token: 'admin-token' } }],
    contexts: [{ name: 'x', context: { cluster: 'c', user: 'u' } }],
    'current-context': 'x',
  })
}

test('without an API server a daemon logs what it waits for, answers probes, and ends on SIGTERM', async t => {
  const { port } = await loadBalancer(t)
  const { untilLogged, probe, signal, ended, log } = await startController(t, {
    kubeconfig: bareKubeconfig(port),
    flags: ['--webhook-mode=disabled'],
  })
  await untilLogged(/"msg":"waiting for the API server".*"server":"http:\/\/127\.0\.0\.1:/)
  assert.deepEqual([await probe('healthz'), await probe('readyz')], [200, 500])
  signal('SIGTERM')
  assert.equal(await ended(), 0)
  assert.match(log(), /"op":"shutdown"/)
})

test('a daemon continues when the API server answers, also after a 403 while that one starts', async t => {
  const server = await startApiServer({ plainHttp: true, crds })
  t.after(() => server.stop())
  const metadata = { namespace: NAMESPACE, name: 'controller-0' }
  const spec = { nodeName: 'n', containers: [{ name: 'controller', image: 'x' }] }
  server.objects.put({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: NAMESPACE } })
  server.objects.put<PodResource>({ apiVersion: 'v1', kind: 'Pod', metadata, spec })
  server.faults.failNext(403, 2)
  const { port, forwardTo } = await loadBalancer(t)
  const { untilLogged, probe, signal, ended } = await startController(t, {
    kubeconfig: bareKubeconfig(port),
    flags: ['--webhook-mode=disabled'],
  })
  await untilLogged(/no answer within/)
  forwardTo(server.port)
  await untilLogged(/injected failure 403/)
  await untilLogged(/the API server answers/)
  while ((await probe('readyz')) !== 200) await new Promise(resolve => setTimeout(resolve, 20))
  signal('SIGTERM')
  assert.equal(await ended(), 0)
})
