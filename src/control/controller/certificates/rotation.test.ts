import assert from 'node:assert/strict'
import { test } from 'node:test'
import { x509Certificates } from '../../../adapters/certificates/index.ts'
import {
  bgpPeerCrd,
  customResourceDefinitions,
  type DeploymentResource,
  deployments,
  type SecretResource,
  secrets,
  validatingWebhookConfigurations,
  WEBHOOK_CONFIGURATION,
} from '../../../api/index.ts'
import { waitFor } from '../../../lab/wait.ts'
import { type Certificates, type Informer, type KeyPair, KubeError } from '../../../ports/index.ts'
import { foreignAuthority } from '../../../testing/controller/authority.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { FakeMetrics } from '../../../testing/system/fake-metrics.ts'
import { keysOf } from './decide.ts'
import { CertificateRotation, ServingPair } from './index.ts'
import { CHECK_MS } from './rotation.ts'

const namespace = 'metallb-system'
const REF = { namespace, name: 'metallb-webhook-cert' }
const DEPLOYMENT = { namespace, name: 'controller' }
const HOST = `metallb-webhook-service.${namespace}.svc`
const DAY_MS = 86_400_000

function cluster() {
  const kube = new FakeKube()
  kube.put(secrets, { metadata: REF })
  kube.put(deployments, { metadata: DEPLOYMENT } as DeploymentResource)
  kube.put(customResourceDefinitions, bgpPeerCrd)
  overwrite(kube)
  return kube
}

function overwrite(kube: FakeKube): void {
  const webhooks = ['a', 'b'].map(name => ({ name, clientConfig: { caBundle: 'bm9uZQ==' } }))
  kube.put(validatingWebhookConfigurations, { metadata: { name: WEBHOOK_CONFIGURATION }, webhooks })
}

/** Like a real cache, it does not have all annotations. */
function cacheOfSecrets(kube: FakeKube): Informer<SecretResource> {
  const informer = kube.informer(secrets)
  return {
    ...informer,
    get(ref) {
      const secret = structuredClone(informer.get(ref))
      delete secret?.metadata.annotations
      return secret
    },
  }
}

function replica(kube: FakeKube, clock = new FakeClock(), certificates = x509Certificates) {
  const log = new FakeLog()
  const served: KeyPair[] = []
  const serving = new ServingPair({
    certificates: x509Certificates,
    metrics: new FakeMetrics(),
    clock,
    use: pair => void served.push(pair),
  })
  const rotation = new CertificateRotation({
    kube,
    clock,
    log,
    serving,
    namespace,
    secretName: REF.name,
    deployment: DEPLOYMENT.name,
    host: HOST,
    certificates,
    sources: {
      secrets: cacheOfSecrets(kube),
      webhooks: kube.informer(validatingWebhookConfigurations),
      crds: kube.informer(customResourceDefinitions),
    },
  })
  rotation.start()
  return { rotation, clock, log, served, serving }
}

async function until(what: string, holds: () => boolean, clock?: FakeClock): Promise<void> {
  await waitFor(() => {
    if (holds()) return true
    clock?.advance(5)
    return false
  }, what)
}

const held = (kube: FakeKube) => keysOf(kube.peek(secrets, REF)!)
const bundles = (kube: FakeKube) => [
  ...kube
    .peek(validatingWebhookConfigurations, { name: WEBHOOK_CONFIGURATION })!
    .webhooks!.map(w => w.clientConfig.caBundle),
  kube.peek(customResourceDefinitions, { name: 'bgppeers.metallb.io' })!.spec.conversion!.webhook.clientConfig.caBundle,
]
const trusted = (kube: FakeKube) => {
  const ca = kube.peek(secrets, REF)?.data?.['ca.crt']
  return ca !== undefined && bundles(kube).every(bundle => bundle === ca)
}

test('an empty Secret is filled and the CA injected, then it is ready, and manual changes are reverted', async () => {
  const kube = cluster()
  const { rotation, served, log } = replica(kube)
  assert.notEqual(rotation.ready(), true)
  await until('ready', () => rotation.ready() === true)
  assert.equal(bundles(kube).length, 3)
  assert.ok(trusted(kube))
  const first = held(kube)
  assert.deepEqual(served, [first.serving])
  overwrite(kube)
  assert.match(String(rotation.ready()), /caBundle is not injected yet into ValidatingWebhookConfiguration/)
  await until('the edit is reverted', () => rotation.ready() === true)
  assert.deepEqual(held(kube), first)
  kube.put(secrets, { metadata: REF })
  await until('another authority', () => rotation.ready() === true && served.length === 2)
  assert.notEqual(held(kube).authority.cert, first.authority.cert)
  assert.ok(!JSON.stringify(log.lines).includes('PRIVATE KEY'))
  await rotation.stop()
})

test('a renewal keeps the annotation of kubectl apply, which caches leave out', async () => {
  const kube = cluster()
  const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': '{}' }
  kube.put(secrets, { metadata: { ...REF, annotations } })
  const { rotation } = replica(kube)
  await until('ready', () => rotation.ready() === true)
  assert.deepEqual(kube.peek(secrets, REF)?.metadata.annotations, annotations)
  await rotation.stop()
})

test('a certificate is renewed 90 days before it expires, with the same CA', async () => {
  const kube = cluster()
  const { rotation, clock, served } = replica(kube)
  await until('ready', () => rotation.ready() === true)
  const before = held(kube)
  clock.jump(274 * DAY_MS)
  await clock.advanceAsync(CHECK_MS)
  await until('checked', () => clock.armed === 1)
  assert.deepEqual(held(kube), before)
  clock.jump(DAY_MS)
  await clock.advanceAsync(CHECK_MS)
  await until('renewed', () => served.length === 2)
  assert.equal(held(kube).authority.cert, before.authority.cert)
  await rotation.stop()
})

for (const days of [-1, 400])
  test(`after a step of the clock by ${days} days, a readiness probe has the certificate renewed`, async () => {
    const kube = cluster()
    const { rotation, clock, served, serving } = replica(kube)
    await until('ready', () => rotation.ready() === true)
    const first = held(kube)
    serving.offer('files', first.serving)
    clock.jump(days * DAY_MS)
    assert.match(String(rotation.ready()), /it (is valid only from|was valid until)/)
    await until('ready again', () => rotation.ready() === true)
    assert.deepEqual(served, [first.serving, held(kube).serving])
    assert.ok(
      held(kube).authority.cert.includes(first.authority.cert),
      'the certificate of other replicas stays trusted',
    )
    await rotation.stop()
  })

test('an old CA stays trusted together with the new one', async () => {
  const kube = cluster()
  const { rotation, clock, served } = replica(kube)
  await until('ready', () => rotation.ready() === true)
  const old = held(kube).authority.cert
  clock.jump(3561 * DAY_MS)
  await clock.advanceAsync(CHECK_MS)
  await until('renewed', () => served.length === 2)
  const { authority, serving } = held(kube)
  assert.equal(authority.cert.match(/BEGIN CERTIFICATE/g)?.length, 2)
  assert.ok(authority.cert.includes(old.trim()))
  const caller = { name: HOST, caBundle: authority.cert, nowMs: clock.now() }
  assert.equal(x509Certificates.refusal(serving.cert, caller), undefined)
  await rotation.stop()
})

test('with a CA of another program only one certificate is issued', async () => {
  const kube = cluster()
  const clock = new FakeClock()
  const authority = await foreignAuthority({ nowMs: clock.now() })
  kube.put(secrets, { metadata: REF, data: { 'ca.crt': btoa(authority.cert), 'ca.key': btoa(authority.key) } })
  const { rotation, log } = replica(kube, clock)
  await until('ready', () => rotation.ready() === true, clock)
  kube.put(secrets, kube.peek(secrets, REF)!)
  await until('looked at again', () => clock.armed === 1, clock)
  assert.equal(log.lines.filter(({ fields }) => fields.msg === 'certificate renewed').length, 1)
  assert.deepEqual(held(kube).authority, authority)
  await rotation.stop()
})

test('a CA that cannot issue a certificate is reported, and nothing is written', async () => {
  const kube = cluster()
  const clock = new FakeClock()
  const { cert } = await foreignAuthority({ nowMs: clock.now() })
  const broken: Certificates = {
    ...x509Certificates,
    issue: async (authority, name, nowMs) => x509Certificates.issue({ ...authority, cert }, name, nowMs),
  }
  const { rotation } = replica(kube, clock, broken)
  await until(
    'told',
    () => /authority in ca.crt cannot issue one: no valid trusted/.test(String(rotation.ready())),
    clock,
  )
  assert.equal(kube.peek(secrets, REF)!.data, undefined)
  await rotation.stop()
})

test('a certificate for the wrong name is reported, and not ready if no API server accepts it', async () => {
  const kube = cluster()
  const { rotation, log } = replica(kube)
  await until('ready', () => rotation.ready() === true)
  const ref = { name: WEBHOOK_CONFIGURATION }
  const { webhooks = [], ...configuration } = kube.peek(validatingWebhookConfigurations, ref)!
  const calling = (name: string) =>
    kube.put(validatingWebhookConfigurations, {
      ...configuration,
      webhooks: webhooks.map(webhook => ({
        ...webhook,
        clientConfig: { ...webhook.clientConfig, service: { name, namespace } },
      })),
    })
  const said = () => log.lines.filter(({ level }) => level === 'error').map(({ fields }) => fields.error)
  calling('renamed')
  await until('said', () => said().length > 0)
  assert.deepEqual(said(), ['it is not for renamed.metallb-system.svc'])
  assert.equal(rotation.ready(), true, 'the conversion of BGPPeers still works')
  kube.remove(customResourceDefinitions, { name: 'bgppeers.metallb.io' })
  assert.equal(rotation.ready(), 'API servers refuse the certificate: it is not for renamed.metallb-system.svc')
  calling('metallb-webhook-service')
  assert.equal(rotation.ready(), true)
  await rotation.stop()
})

test('readiness probes verify an accepted certificate once a minute, and a refused one each time', async () => {
  let verified = 0
  const refusal: Certificates['refusal'] = (chain, caller) => {
    verified++
    return x509Certificates.refusal(chain, caller)
  }
  const { rotation, clock } = replica(cluster(), new FakeClock(), { ...x509Certificates, refusal })
  await until('ready', () => rotation.ready() === true)
  verified = 0
  for (let second = 0; second < 120; second++) {
    clock.advance(1000)
    assert.equal(rotation.ready(), true)
  }
  assert.equal(verified, 2)
  clock.jump(-DAY_MS)
  assert.match(String(rotation.ready()), /it is valid only from/)
  assert.match(String(rotation.ready()), /it is valid only from/)
  assert.equal(verified, 4)
  await rotation.stop()
})

test('three replicas that start together agree on one certificate', async () => {
  const kube = cluster()
  const replicas = [replica(kube), replica(kube), replica(kube)]
  for (const { rotation, clock } of replicas) await until('ready', () => rotation.ready() === true, clock)
  await until('agreed', () => replicas.every(({ served }) => served.at(-1)?.cert === held(kube).serving.cert))
  const writes = kube.calls.length
  for (let turn = 0; turn < 50; turn++) await new Promise(resolve => setImmediate(resolve))
  assert.equal(kube.calls.length, writes, 'after that there are no more writes')
  for (const { rotation } of replicas) await rotation.stop()
})

test('a missing Secret is created, and readiness reports missing permissions', async () => {
  const kube = cluster()
  kube.remove(secrets, REF)
  let refuse = true
  kube.fail = verb => {
    if (refuse && verb === 'create') throw new KubeError('FORBIDDEN', 'secrets is forbidden')
  }
  const { rotation, clock } = replica(kube)
  await until('told', () => /cannot be kept: secrets is forbidden/.test(String(rotation.ready())))
  refuse = false
  await until('ready', () => rotation.ready() === true, clock)
  await rotation.stop()
})

test('a Secret that is created again goes with the Deployment, and none is created after it', async () => {
  const kube = cluster()
  const { rotation, clock, log } = replica(kube)
  await until('ready', () => rotation.ready() === true, clock)
  kube.remove(secrets, REF)
  await until('created', () => kube.peek(secrets, REF) !== undefined, clock)
  const { uid } = kube.peek(deployments, DEPLOYMENT)!.metadata
  assert.partialDeepStrictEqual(kube.peek(secrets, REF)!.metadata.ownerReferences, [{ kind: 'Deployment', uid }])

  kube.remove(deployments, DEPLOYMENT)
  kube.remove(secrets, REF)
  await until('an attempt', () => /deployments.*not found/.test(JSON.stringify(log.lines)), clock)
  await rotation.stop()
  assert.equal(kube.peek(secrets, REF), undefined)
})

test('the newer key pair of Secret and files is served, or that of the Secret if both are equal', async () => {
  const served: KeyPair[] = []
  const certificates = x509Certificates
  const serving = new ServingPair({
    certificates,
    metrics: new FakeMetrics(),
    clock: new FakeClock(),
    use: pair => void served.push(pair),
  })
  const authority = await certificates.createAuthority(0)
  const [older, newer, same] = await Promise.all([0, DAY_MS, DAY_MS].map(at => certificates.issue(authority, HOST, at)))
  serving.offer('files', newer!)
  serving.offer('secret', older!)
  assert.deepEqual(served, [newer])
  serving.offer('secret', same!)
  assert.deepEqual(served, [newer, same])
  serving.offer('files', { cert: '', key: '' })
  assert.equal(served.length, 2)
})
