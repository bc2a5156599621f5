/** The Job's decision, together with the plan that tells it the losses. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import { DHCP_INTERFACE_ANNOTATION } from '../../api/index.ts'
import {
  beforeInstalling,
  decide,
  formatEdit,
  readRequest,
  type Settings,
  warningsOf,
} from '../../control/configure/index.ts'
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'
import { lossFinder } from '../../inspect/plan/losses.ts'
import { locate } from '../../inspect/source/index.ts'
import { node, object, peer, pool, service, slice, withMetadata } from '../../testing/kubernetes/cluster-objects.ts'

const namespace = 'metallb-system'
const ours = (kind: string, name: string, spec = {}) => object('metallb.io/v1beta1', kind, { name }, { spec })
const WIDE = pool('lan', ['192.0.2.0/24'])
const NARROW = pool('lan', ['192.0.2.0/25'])
const lan = (spec: object) => ours('IPAddressPool', 'lan', { addresses: ['192.0.2.0/24'], ...spec })
const L2 = ours('L2Advertisement', 'all')
const ON_N2 = ours('L2Advertisement', 'all', { nodeSelectors: [{ matchLabels: { rack: 'b' } }] })
const BGP = ours('BGPAdvertisement', 'all')
const ROUTER = { myASN: 64512, peerASN: 64513, peerAddress: '198.51.100.1' }
const PEER = peer('router', { ...ROUTER, passwordSecret: { name: 'key' } })
const DHCP = withMetadata(WIDE, { annotations: { [DHCP_INTERFACE_ANNOTATION]: 'eth0' } })
const web = (spec = {}) => service('web', '192.0.2.200', spec)

/** As MetalLB leaves a Service. Upstream used the older prefix until 0.14. */
const assigned = (resource: KubeObject, prefix = 'metallb.io') =>
  withMetadata(resource, { annotations: { [`${prefix}/ip-allocated-from-pool`]: 'lan' } })

interface Scene {
  wanted: KubeObject[]
  /** The chart's objects. */
  stored?: KubeObject[]
  former?: KubeObject[]
  others?: KubeObject[]
  consent?: string
  addressPools?: KubeObject[]
}

async function requestFor(scene: Scene) {
  const { wanted, stored = [WIDE, L2], former = stored, others = [web()], consent = '', addressPools } = scene
  const located = (objects: KubeObject[]) => objects.map(one => locate(one, namespace))
  const objects = located([
    ...stored.map(one =>
      withMetadata(one, { labels: { ...one.metadata.labels, 'metallb.io/helm-entry': one.metadata.name } }),
    ),
    ...others,
    node('n1'),
    withMetadata(node('n2'), { labels: { rack: 'b' } }),
    object('v1', 'Namespace', { name: 'default', labels: { team: 'a' } }),
  ])
  const list = async <T extends KubeObject>(type: ResourceType<T>) =>
    objects.filter(({ kind }) => kind === type.kind) as T[]
  const settings: Settings = {
    namespace,
    parse: {},
    consent,
    lossFinder: cluster => lossFinder({ ...cluster, addressPools }, { hash: sha256 }),
  }
  return readRequest({ list }, settings, { wanted: located(wanted), former: located(former) })
}

const decisionOn = async (scene: Scene) => decide(await requestFor(scene))

async function previewOf(scene: Scene) {
  const request = await requestFor(scene)
  return beforeInstalling(request, decide(request))
}

const guarded = (one: KubeObject) => withMetadata(one, { labels: { 'metallb.io/protected': 'true' } })

test('the refusal of a protected pool comes before any write, and a rollback leaves the pool', async () => {
  const scene = { stored: [guarded(WIDE), L2], others: [assigned(web())] }
  const refusal = /pool lan is protected, and .* would take addresses from 1 Service: default\/web/
  await assert.rejects(decisionOn({ ...scene, wanted: [guarded(NARROW), L2] }), refusal)
  const renamed = [pool('office', ['192.0.2.0/24']), L2]
  await assert.rejects(decisionOn({ ...scene, wanted: renamed }), refusal)
  const rollback = await decisionOn({ ...scene, wanted: renamed, former: renamed })
  assert.deepEqual(rollback.edits, [])
  assert.match(warningsOf(rollback).join(), refusal)
})

const forTeam = (team: string) => lan({ serviceAllocation: { namespaceSelectors: [{ matchLabels: { team } }] } })

/** The advertisement names the pool `lan`, and its entry no longer does. The pool is renamed. */
function renamedBehind(manager: string): Scene {
  const managedFields = [{ manager, fieldsV1: { 'f:spec': { 'f:ipAddressPools': {} } } }]
  const named = withMetadata(ours('L2Advertisement', 'all', { ipAddressPools: ['lan'] }), { managedFields } as object)
  return { stored: [WIDE, named], wanted: [pool('new', ['192.0.2.0/24']), L2] }
}

const ADDRESS = /default\/web would lose its address: 192.0.2.200 -> /
const ANNOUNCEMENT = /default\/web would lose the last announcement of 192.0.2.200/
const REFUSED: Record<string, [Scene, RegExp]> = {
  'a smaller range': [{ wanted: [NARROW, L2] }, /default\/web .*from 192.0.2.0\/24 to 192.0.2.0\/25.*acceptLoss=/s],
  'a smaller range, of which a pending Service requests the first address': [
    { wanted: [NARROW, L2], others: [web(), service('dns', undefined, { loadBalancerIP: '192.0.2.0' })] },
    /its address: 192.0.2.200 -> 192.0.2.1\./,
  ],
  'no entries': [{ wanted: [] }, ADDRESS],
  'a pool for other namespaces': [{ stored: [forTeam('a')], wanted: [forTeam('b')] }, ADDRESS],
  'the removal of a DHCP pool': [{ stored: [DHCP, L2], wanted: [L2] }, ADDRESS],
  'a loss for a Service with a class': [{ wanted: [], others: [assigned(web({ loadBalancerClass: 'a' }))] }, ADDRESS],
  'another range after MetalLB was removed': [
    { stored: [], wanted: [pool('default', ['192.0.2.0/25']), L2], others: [assigned(web())] },
    /its address: 192.0.2.200 -> 192.0.2.0 \(192.0.2.200 is in no pool\).*add a range that contains/s,
  ],
  'another range after upstream 0.13 was removed': [
    { stored: [], wanted: [NARROW, L2], others: [assigned(web(), 'metallb.universe.tf')] },
    ADDRESS,
  ],
  'a loss beside an invalid object': [
    { wanted: [], others: [web(), peer('bad', { ...ROUTER, bfdProfile: 'none' })] },
    ADDRESS,
  ],
  'no advertisement, even for a Service without Pods': [{ wanted: [WIDE] }, ANNOUNCEMENT],
  'the removal of the last peer': [{ stored: [WIDE, BGP, PEER], wanted: [WIDE, BGP] }, ANNOUNCEMENT],
  'nodes without the Pods of a Local Service': [
    { wanted: [WIDE, ON_N2], others: [web({ externalTrafficPolicy: 'Local' }), slice('web', 'n1')] },
    ANNOUNCEMENT,
  ],
  'a loss through a field that kubectl has set': [renamedBehind('kubectl-edit'), ANNOUNCEMENT],
  'an invalid range, without an offer to consent': [
    { wanted: [pool('lan', ['wrong']), L2] },
    /^[^=]*spec.addresses[^=]*$/,
  ],
}
for (const [what, [scene, message]] of Object.entries(REFUSED))
  test(`the Job refuses ${what}`, () => assert.rejects(decisionOn(scene), message))

const HARMLESS: Record<string, Scene> = {
  'the removal of free addresses': { wanted: [pool('lan', ['192.0.2.128/25']), L2] },
  'a renamed pool': renamedBehind('metallb-configure'),
  'BGP in the place of layer 2': { wanted: [WIDE, BGP, PEER] },
  'the same range after MetalLB was removed': { stored: [], wanted: [WIDE, L2], others: [assigned(web())] },
  "a first pool beside other load balancers' Services": {
    stored: [],
    wanted: [NARROW, L2],
    others: [web(), assigned(service('copied', '203.0.113.1', { loadBalancerClass: 'other' }))],
  },
  "a smaller range that had another load balancer's address": {
    wanted: [NARROW, L2],
    others: [web({ loadBalancerClass: 'other' })],
  },
  'an entry beside a loss that it cannot prevent': { stored: [forTeam('b')], wanted: [forTeam('b'), L2] },
  'other nodes': { wanted: [WIDE, ON_N2] },
  'no entries, if no Service has their addresses': {
    wanted: [],
    others: [service('new'), service('cloud', '203.0.113.1')],
  },
  'an unchanged entry over a manual change': {
    wanted: [WIDE, L2],
    former: [WIDE, L2],
    stored: [lan({ addresses: ['192.0.2.0/23'] })],
  },
}
for (const [what, scene] of Object.entries(HARMLESS))
  test(`the Job applies ${what}`, async () => {
    const decision = await decisionOn(scene)
    assert.notDeepEqual(decision.edits, [])
    assert.deepEqual(warningsOf(decision), [])
  })

test('a pool that was widened by hand is left, while another entry is applied', async () => {
  const decision = await decisionOn({ former: [NARROW, L2], wanted: [NARROW, ON_N2] })
  assert.deepEqual(
    decision.steps.map(({ object }) => object.kind),
    ['L2Advertisement'],
  )
  assert.match(warningsOf(decision).join(), /^IPAddressPool lan is left as it is.*default\/web/s)
})

test('with unchanged entries, only the objects that a Service needs are left', async () => {
  const { edits } = await decisionOn({ former: [], wanted: [], stored: [WIDE, L2, pool('free', ['203.0.113.0/24'])] })
  assert.deepEqual(edits.map(formatEdit), ['delete IPAddressPool free with 203.0.113.0/24'])
})

test('a consent counts for one change, of these objects and these Services', async () => {
  const wanted = [NARROW, L2]
  const consent = await decisionOn({ wanted }).catch(({ message }) => message.split('acceptLoss=')[1])
  assert.match(warningsOf(await decisionOn({ wanted, consent })).join(), /default\/web .* acceptLoss permits/)
  const otherChanges = [
    { wanted: [pool('lan', ['192.0.2.0/26']), L2] },
    { wanted, stored: [withMetadata(WIDE, { generation: 3 }), L2] },
    { wanted, others: [web(), service('new', '192.0.2.201')] },
  ]
  for (const scene of otherChanges) await assert.rejects(decisionOn({ ...scene, consent }), ADDRESS)
})

const OLD_POOL = ours('AddressPool', 'first', { protocol: 'layer2', addresses: ['192.0.2.200-192.0.2.210'] })
/** The values have no entries, and the pools are the user's own. */
const switchWith = (others: KubeObject[], addressPools: KubeObject[] = []): Scene => ({
  stored: [],
  wanted: [],
  others,
  addressPools,
})

const REFUSED_SWITCHES: Record<string, [Scene, RegExp]> = {
  'an AddressPool': [switchWith([web(), NARROW, L2], [OLD_POOL]), /its address: 192.0.2.200 .*AddressPool first/],
  'only AddressPools': [switchWith([web()], [OLD_POOL]), /its address: 192.0.2.200 .*AddressPool first/],
  "an AddressPool's successor without an advertisement": [switchWith([web(), WIDE], [OLD_POOL]), ANNOUNCEMENT],
  'a pool whose selectors match no namespace': [switchWith([web(), forTeam('b'), L2]), /its address: .*namespace/],
}
for (const [what, [scene, message]] of Object.entries(REFUSED_SWITCHES))
  test(`a switch with ${what} needs the consent`, async () => {
    const refusal = await previewOf(scene).then(String, error => error.message)
    assert.match(refusal, message)
    const { accepted } = await previewOf({ ...scene, consent: refusal.split('acceptLoss=')[1] })
    assert.partialDeepStrictEqual(accepted, [{ service: 'default/web' }])
  })

const HARMLESS_SWITCHES: Record<string, Scene> = {
  'pools that keep every address': switchWith([web(), WIDE, L2]),
  'no pool yet, because they are restored afterwards': switchWith([assigned(web())]),
  'a Service that requests another address': switchWith([web({ loadBalancerIP: '192.0.2.7' }), WIDE, L2]),
  'an unused AddressPool': switchWith([service('new'), NARROW, L2], [OLD_POOL]),
}
for (const [what, scene] of Object.entries(HARMLESS_SWITCHES))
  test(`a switch with ${what} needs no consent`, async () => assert.deepEqual((await previewOf(scene)).accepted, []))
