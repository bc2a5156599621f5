/** What the webhook says about a pool in view of the stored objects. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { bgpAdvertisements, communities, ipAddressPools } from '../../../api/index.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import { KubeError } from '../../../ports/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { webhookHandlers } from './index.ts'

const namespace = 'metallb-system'
const pool = (name: string, entry: string, annotations = {}) => ({
  metadata: { name, namespace, annotations },
  spec: { addresses: [entry] },
})

function clusterWith(aggregationLength: number, ...pools: ReturnType<typeof pool>[]): FakeKube {
  const kube = new FakeKube()
  kube.put(bgpAdvertisements, { metadata: { name: 'wide', namespace }, spec: { aggregationLength } })
  for (const one of pools) kube.put(ipAddressPools, one)
  return kube
}

async function create(kube: FakeKube, object: KubeObject & { spec: object }, path = 'v1beta1-ipaddresspool') {
  const handlers = webhookHandlers({ kube, namespace, parse: {}, log: new FakeLog() })
  const { body } = await handlers[`/validate-metallb-io-${path}`]!({
    apiVersion: 'admission.k8s.io/v1',
    kind: 'AdmissionReview',
    request: { uid: 'u1', operation: 'CREATE', namespace, object },
  })
  const { response } = body as { response: { allowed: boolean; status: { message?: string }; warnings?: string[] } }
  return { allowed: response.allowed, message: response.status.message, warnings: response.warnings ?? [] }
}

for (const name of ['apps', 'web'])
  test(`an overlap is the fault of the new pool ${name}, and the stored one is named as the holder`, async () => {
    const kube = clusterWith(24, pool('lan', '192.0.2.0/24'))
    const { allowed, message, warnings } = await create(kube, pool(name, '192.0.2.128/25'))
    assert.deepEqual([allowed, warnings], [false, []])
    assert.match(
      message!,
      new RegExp(`^IPAddressPool metallb-system/${name} .* of pool lan has these addresses already`),
    )
  })

test('a pool that makes a stored advertisement invalid is admitted with a warning', async () => {
  const kube = clusterWith(24, pool('earlier', '198.51.100.0/28'))
  const { allowed, warnings } = await create(kube, pool('small', '192.0.2.0/28'))
  assert.deepEqual([allowed, warnings.length], [true, 1], 'the error with the earlier pool is not its fault')
  assert.match(warnings[0]!, /^speakers keep their last valid configuration until this is corrected: BGPAdvertisement /)
  assert.match(warnings[0]!, /wide spec.aggregationLength: .*\(use 28 or more, or leave out pool small\)$/)
  assert.deepEqual((await create(kube, pool('large', '192.0.2.0/24'))).warnings, [])
})

test('a pool is admitted even if advertisements cannot be read', async () => {
  const kube = clusterWith(24)
  kube.fail = (_, { kind }) => {
    if (kind === 'BGPAdvertisement') throw new KubeError('FORBIDDEN', 'no')
  }
  const { allowed, warnings } = await create(kube, pool('small', '192.0.2.0/28'))
  assert.deepEqual([allowed, warnings], [true, []])
})

test('a misspelt annotation causes a warning, and a variable is named in the refusal', async () => {
  const { allowed, warnings } = await create(clusterWith(32), pool('a', '192.0.2.0/28', { 'metallb.io/quota': '{}' }))
  const warning = 'unknown annotation metallb.io/quota, which has no effect: did you mean metallb.io/quotas?'
  assert.deepEqual([allowed, warnings], [true, [warning]])
  assert.match((await create(clusterWith(32), pool('a', '$LB_RANGE'))).message!, /\(\$LB_RANGE is a variable: /)
})

test('a reference to a missing BFDProfile or community gets a warning, and one to a Secret none', async () => {
  const kube = clusterWith(32, pool('lan', '192.0.2.0/24'))
  const metadata = { name: 'a', namespace }
  const warningsOf = async (path: string, spec: object) => {
    const { allowed, warnings } = await create(kube, { metadata, spec }, path)
    assert.ok(allowed)
    return warnings.join()
  }
  const peer = { myASN: 1, peerASN: 2, peerAddress: '198.51.100.1' }
  assert.match(await warningsOf('v1beta2-bgppeer', { ...peer, bfdProfile: 'fast' }), /^speakers keep .* profile fast/)
  assert.equal(await warningsOf('v1beta2-bgppeer', { ...peer, passwordSecret: { name: 'key' } }), '')
  const blue = { communities: ['blue'] }
  assert.match(await warningsOf('v1beta1-bgpadvertisement', blue), /^speakers keep .*blue/)
  kube.put(communities, { metadata, spec: { communities: [{ name: 'blue', value: '1:1' }] } })
  assert.equal(await warningsOf('v1beta1-bgpadvertisement', blue), '')
  kube.put(bgpAdvertisements, { metadata, spec: blue })
  assert.match(await warningsOf('v1beta1-community', { communities: [] }), /^speakers keep .*blue/)
})
