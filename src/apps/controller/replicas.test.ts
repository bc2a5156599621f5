import assert from 'node:assert/strict'
import { X509Certificate } from 'node:crypto'
import { mkdtempSync, writeFileSync } from 'node:fs'
import { request } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type TestContext, test } from 'node:test'
import { selfSigned } from '../../adapters/http/index.ts'
import { configurationStates, crds, leases, secrets, services } from '../../api/index.ts'
import { startApiServer } from '../../lab/apiserver/index.ts'
import { waitFor } from '../../lab/index.ts'
import { type DaemonProcess, NAMESPACE, startController } from '../../testing/controller/controller-process.ts'
import { freePort } from '../../testing/network/free-port.ts'
import { wrongClockEnv } from '../../testing/system/wrong-clock.ts'

/** An API server with a pool and the pods of two controllers. */
async function cluster(t: TestContext) {
  const server = await startApiServer({ plainHttp: true, crds })
  t.after(() => server.stop())
  server.objects.put({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: NAMESPACE } })
  for (const name of ['a', 'b'])
    server.objects.put({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { namespace: NAMESPACE, name },
      spec: { nodeName: name, containers: [{ name: 'controller', image: 'x' }] },
    })
  server.objects.put({
    apiVersion: 'metallb.io/v1beta1',
    kind: 'IPAddressPool',
    metadata: { namespace: NAMESPACE, name: 'pool' },
    spec: { addresses: ['192.0.2.0/24'] },
  })
  return server
}

/** Returns the HTTP status of a request over a new connection. */
function ask(port: number): Promise<number | undefined> {
  return new Promise((resolve, reject) => {
    const options = { host: '127.0.0.1', port, method: 'POST', path: '/', agent: false, rejectUnauthorized: false }
    request(options, ({ statusCode }) => resolve(statusCode))
      .on('error', reject)
      .end()
  })
}

test('after SIGTERM a controller gives up leadership, is not ready, and still answers webhooks', async t => {
  const { cert, key } = selfSigned(['localhost'], Date.now())
  const certificates = mkdtempSync(join(tmpdir(), 'certificates-'))
  writeFileSync(join(certificates, 'tls.crt'), cert)
  writeFileSync(join(certificates, 'tls.key'), key)
  const kubeconfig = (await cluster(t)).kubeconfig()
  const port = await freePort()
  const flags = [`--webhook-port=${port}`, `--cert-dir=${certificates}`, '--disable-cert-rotation']
  const a = await startController(t, { kubeconfig, pod: 'a', flags: [...flags, '--webhook-shutdown-delay=1h'] })
  await a.untilLogged(/became leader/)
  const b = await startController(t, { kubeconfig, pod: 'b', flags: ['--webhook-mode=disabled'] })
  while ((await a.probe('readyz')) !== 200) await new Promise(resolve => setTimeout(resolve, 20))
  a.signal('SIGTERM')
  await b.untilLogged(/became leader/)
  assert.deepEqual([await a.probe('readyz'), await a.probe('healthz'), await ask(port)], [500, 200, 404])
  a.signal('SIGTERM')
  assert.equal(await a.ended(), 1, 'a second signal ends it at once')
})

test("a controller whose clock is a day ahead dates its certificate and its Lease by the API server's", async t => {
  const server = await cluster(t)
  const flags = [`--webhook-port=${await freePort()}`, `--cert-dir=${mkdtempSync(join(tmpdir(), 'certificates-'))}`]
  const env = wrongClockEnv(86_400_000)
  const a = await startController(t, { kubeconfig: server.kubeconfig(), pod: 'a', flags, env })
  await a.untilLogged(/became leader/)
  await waitFor(async () => (await a.probe('readyz')) === 200, 'the controller to be ready', 30_000)
  const secret = server.objects.get(secrets, { namespace: NAMESPACE, name: 'metallb-webhook-cert' })!
  const { validFromDate } = new X509Certificate(Buffer.from(secret.data!['tls.crt']!, 'base64'))
  assert.ok(validFromDate.getTime() < Date.now(), `valid from ${validFromDate}`)
  const { spec } = server.objects.get(leases, { namespace: NAMESPACE, name: 'metallb-controller' })!
  assert.ok(Math.abs(Date.parse(spec!.renewTime!) - Date.now()) < 60_000, `renewed at ${spec!.renewTime}`)
})

test('the standby publishes its certificate too, and those of Pods that are gone are removed', async t => {
  const server = await cluster(t)
  const gone = 'certificate-sha256.metallb.io/gone'
  server.objects.put({
    apiVersion: 'metallb.io/v1beta1',
    kind: 'ConfigurationState',
    metadata: { namespace: NAMESPACE, name: 'controller', annotations: { [gone]: 'AA:BB' } },
  })
  const controllers: DaemonProcess[] = []
  for (const pod of ['a', 'b']) {
    const flags = ['--webhook-mode=disabled', `--port=${await freePort()}`]
    controllers.push(await startController(t, { kubeconfig: server.kubeconfig(), pod, flags }))
  }
  const published = () => {
    const { annotations = {} } = server.objects.list(configurationStates)[0]!.metadata
    const names = Object.keys(annotations).filter(name => name.startsWith('certificate-sha256.metallb.io/'))
    return !names.includes(gone) && new Set(names.map(name => annotations[name])).size === 2
  }
  await waitFor(published, 'the certificates of both controllers').catch(error => {
    assert.fail([error.message, ...controllers.map(controller => controller.log())].join('\n'))
  })
})

test('writes that a busy API server refused are repeated later, with at most one log line', async t => {
  const server = await cluster(t)
  let left = 40
  server.faults.failWhen(({ resource, verb }) => {
    const busy = resource === 'services/status' && verb === 'update' && left > 0
    if (busy) left--
    return busy ? 429 : undefined
  })
  for (let index = 0; index < 100; index++)
    server.objects.put({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { namespace: 'default', name: `s${index}` },
      spec: { type: 'LoadBalancer', ports: [{ port: 80 }] },
    })
  const flags = ['--webhook-mode=disabled']
  const { log, untilLogged } = await startController(t, { kubeconfig: server.kubeconfig(), pod: 'a', flags })
  await untilLogged(/became leader/)
  const served = () => server.objects.list(services).filter(({ status }) => status?.loadBalancer?.ingress?.length)
  while (served().length < 100) await new Promise(resolve => setTimeout(resolve, 20))
  assert.equal(left, 0)
  const problems = log()
    .split('\n')
    .filter(line => /"level":"(error|warn)"/.test(line))
  assert.ok(problems.length <= 1, problems.join('\n'))
})

test('a deleted memberlist Secret comes back with the same key', async t => {
  const server = await cluster(t)
  const metadata = { namespace: NAMESPACE, name: 'controller' }
  server.objects.put({ apiVersion: 'apps/v1', kind: 'Deployment', metadata })
  const flags = ['--webhook-mode=disabled', '--ml-secret-name=memberlist', '--deployment=controller']
  const { untilLogged } = await startController(t, { kubeconfig: server.kubeconfig(), pod: 'a', flags })
  await untilLogged(/became leader/)
  const [original] = server.objects.list(secrets)
  server.objects.delete(secrets, original!.metadata)
  const restored = await waitFor(() => server.objects.list(secrets)[0], 'the Secret')
  assert.deepEqual(restored.data, original!.data)
})
