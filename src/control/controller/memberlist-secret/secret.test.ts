import assert from 'node:assert/strict'
import { test } from 'node:test'
import { deployments, secrets } from '../../../api/index.ts'
import { KubeError } from '../../../ports/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { FakeRandom } from '../../../testing/system/fake-random.ts'
import { ensureSecret, SecretRestorer, USER_SECRET_DELAY_MS } from './secret.ts'

const SECRET = { namespace: 'metallb-system', name: 'memberlist' }
const OWNER = { namespace: 'metallb-system', name: 'controller' }
const KEYS = { secretkey: 'bmV3', 'secretkey-other': 'b2xk' }
const spec = { template: { metadata: {}, spec: { containers: [] } } }

function setup() {
  const kube = new FakeKube()
  const clock = new FakeClock()
  const log = new FakeLog()
  const random = new FakeRandom(1)
  const options = { ...SECRET, kube, clock, log, deployment: OWNER.name, secrets: kube.informer(secrets) }
  kube.put(deployments, { spec, metadata: OWNER })
  return {
    kube,
    stored: () => kube.peek(secrets, SECRET),
    warnings: () =>
      log.lines.filter(({ level }) => level === 'warn').map(({ fields }) => String(fields.msg).split(' ')[0]),
    ensure: () => ensureSecret(options, random),
    wait: (ms: number) => clock.advanceAsync(ms, 100),
    async startReplica(beforeStart = () => {}) {
      const restorer = new SecretRestorer({ ...options, initial: await ensureSecret(options, random) })
      beforeStart()
      restorer.start()
      return restorer
    },
  }
}

test('two replicas that start at once agree on one key of 16 bytes', async () => {
  const { ensure, stored } = setup()
  assert.deepEqual(await Promise.all([ensure(), ensure()]), [stored(), stored()])
  assert.match(atob(stored()!.data!.secretkey!), /^[A-Za-z0-9+/]{22}$/)
})

test('one of two replicas restores the latest keys of a rotation, and the owner', async () => {
  const { kube, startReplica, stored, wait, warnings } = setup()
  await Promise.all([startReplica(), startReplica()])
  const { metadata } = kube.put(secrets, { ...stored()!, data: KEYS })
  kube.remove(secrets, SECRET)
  await wait(500)
  assert.deepEqual([stored()?.data, stored()?.metadata.ownerReferences], [KEYS, metadata.ownerReferences])
  assert.deepEqual(warnings(), ['restored'])
})

test('a Secret that is deleted before the cache has seen it is restored', async () => {
  const { kube, ensure, startReplica, stored, wait } = setup()
  const { data } = await ensure()
  await startReplica(() => kube.remove(secrets, SECRET))
  await wait(500)
  assert.deepEqual(stored()?.data, data)
})

test('users get time to replace their own Secret, then it is restored too', async () => {
  const { kube, startReplica, stored, wait } = setup()
  kube.put(secrets, { metadata: SECRET, data: { secretkey: 'b2xk' } })
  await startReplica()
  kube.remove(secrets, SECRET)
  await wait(USER_SECRET_DELAY_MS - 100)
  await kube.create(secrets, { metadata: SECRET, data: KEYS })
  kube.remove(secrets, SECRET)
  await wait(USER_SECRET_DELAY_MS - 100)
  assert.ok(!kube.peek(secrets, SECRET))
  await wait(500)
  assert.deepEqual(stored()?.data, KEYS)
})

test('a controller that stops does not wait for the user', async () => {
  const { kube, startReplica, stored } = setup()
  kube.put(secrets, { metadata: SECRET, data: KEYS })
  const restorer = await startReplica()
  kube.remove(secrets, SECRET)
  await restorer.stop()
  assert.deepEqual(stored()?.data, KEYS)
})

test('uninstalling leaves no Secret, and a replaced Deployment inherits the key', async () => {
  const { kube, startReplica, stored, wait, warnings } = setup()
  await startReplica()
  const { data } = stored()!
  kube.put(deployments, { spec, metadata: { ...OWNER, deletionTimestamp: '2026-01-01T00:00:00Z' } })
  kube.remove(secrets, SECRET)
  await wait(500)
  kube.remove(deployments, OWNER)
  await wait(500)
  assert.deepEqual([stored(), warnings()], [undefined, []])
  const { uid } = kube.put(deployments, { spec, metadata: OWNER }).metadata
  await wait(5000)
  assert.deepEqual([stored()?.data, stored()?.metadata.ownerReferences?.[0]?.uid], [data, uid])
})

test('a refused request is logged once and repeated', async () => {
  const { kube, startReplica, wait, warnings } = setup()
  await startReplica()
  kube.fail = () => {
    throw new KubeError('SERVER', 'etcd has no leader')
  }
  kube.remove(secrets, SECRET)
  await wait(1000)
  kube.fail = () => {}
  await wait(5000)
  assert.deepEqual(warnings(), ['failed', 'restored'])
})
