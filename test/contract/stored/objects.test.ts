/** Our programs go on from the objects that earlier releases have left in a cluster. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  type ConfigurationStateResource,
  type DHCPLeaseResource,
  daemonSets,
  groupObjects,
  linkReportOf,
  metalLBs,
  parseConfig,
  parseDhcpLease,
  recordsOf,
  type ServiceResource,
  services,
} from '../../../src/api/index.ts'
import { reportOf } from '../../../src/control/shared/dead-nodes/report.ts'
import type { Config } from '../../../src/core/config/index.ts'
import { parseAddress } from '../../../src/core/ip/index.ts'
import type { KubeObject } from '../../../src/core/kubernetes/object.ts'
import { OWNER_ANNOTATION } from '../../../src/core/kubernetes/service.ts'
import { recordOf } from '../../../src/core/kubernetes/service-records.ts'
import { NAMESPACE, OperatorSetup } from '../../../src/testing/controller/operator-setup.ts'
import { ServiceSetup } from '../../../src/testing/controller/service-setup.ts'
import { FakeKube } from '../../../src/testing/kubernetes/fake-kube.ts'
import { objectsIn, ofKind, releasesWith } from './files.ts'

/** A controller that knew nothing of these addresses would begin with 192.168.10.200. */
const ADDRESSES = { web: '192.168.10.201', 'shared-a': '192.168.10.202', 'shared-b': '192.168.10.202' }
const WITHOUT_RECORDS = ['afd9adb', '910fd07', '0.1.0']

function configOf(objects: readonly KubeObject[]): Config {
  const parsed = parseConfig(groupObjects(objects))
  if ('problems' in parsed) assert.fail(JSON.stringify(parsed.problems))
  return parsed.config
}

/** Starts a controller in a cluster with the pools and Services among these objects. */
async function controllerWith(objects: readonly KubeObject[]): Promise<ServiceSetup> {
  const kube = new FakeKube()
  for (const service of ofKind<ServiceResource>('Service', objects)) kube.put(services, service)
  const setup = await ServiceSetup.of(configOf(objects).pools, { kube })
  // The controller adds missing records slowly, so that an upgrade does not flood the API server.
  await setup.advance(5000)
  return setup
}

function addressesIn(setup: ServiceSetup): Record<string, string> {
  const names = setup.kube
    .informer(services)
    .list()
    .map(({ metadata }) => metadata.name)
  return Object.fromEntries(names.map(name => [name, setup.ips(`default/${name}`)]))
}

for (const release of releasesWith('objects.yaml')) {
  const objects = objectsIn(release, 'objects.yaml')

  test(`Services of ${release} keep their addresses, and have them on record`, async () => {
    const setup = await controllerWith(objects)
    assert.deepEqual(addressesIn(setup), ADDRESSES)
    assert.equal(recordsOf(setup.resource('default/web')).records?.lastIps?.value, `default/web=${ADDRESSES.web}`)
  })

  if (WITHOUT_RECORDS.includes(release)) continue

  test(`Services of ${release} get their addresses again from a backup without status`, async () => {
    const backup = objects.map(object => ({ ...object, status: undefined }))
    assert.deepEqual(addressesIn(await controllerWith(backup)), ADDRESSES)
  })

  test(`Services of ${release} keep their layer 2 owner`, async () => {
    const setup = await controllerWith(objects)
    for (const { metadata } of ofKind('Service', objects)) {
      const owner = recordOf(recordsOf(setup.resource(`default/${metadata.name}`)), 'layer2Owner')
      assert.match(owner ?? '', /^node[12]$/)
      assert.equal(owner, metadata.annotations?.[OWNER_ANNOTATION])
    }
  })
}

test('a peer of afd9adb has the password of its Secret', () => {
  const { bgp } = configOf(objectsIn('afd9adb', 'objects.yaml'))
  assert.partialDeepStrictEqual(bgp?.peers, [{ name: 'router', password: 'example' }])
})

test('the operator installs what a MetalLB resource of 910fd07 asks for', async () => {
  const [resource] = objectsIn('910fd07', 'metallb.yaml')
  const setup = new OperatorSetup()
  setup.kube.put<KubeObject>(metalLBs, { ...resource!, metadata: { ...resource!.metadata, namespace: NAMESPACE } })
  await setup.lead()
  await setup.rollOut(...setup.workloads())
  assert.match(setup.conditions().join(), /^Available /)
  const { spec } = setup.kube.peek(daemonSets, { namespace: NAMESPACE, name: 'speaker' })!.spec.template
  assert.partialDeepStrictEqual(spec.nodeSelector, { role: 'edge' })
  assert.partialDeepStrictEqual(spec.containers[0]!.args, ['--log-level=debug', '--lb-class=example.com/lan'])
})

test('a DHCPLease of 0.1.0 has its client and its binding', () => {
  const [lease] = ofKind<DHCPLeaseResource>('DHCPLease', objectsIn('0.1.0', 'dhcp.yaml'))
  assert.partialDeepStrictEqual(parseDhcpLease(lease!), {
    service: 'default/web',
    clientId: 'metallb/default/web',
    node: 'node1',
    binding: { address: parseAddress('192.168.10.43'), expiresAt: Date.parse('2027-01-05T12:39:46Z') },
  })
})

test('a Service of 0.1.0 keeps its address with a prefix from a link', async () => {
  const objects = objectsIn('0.1.0', 'prefix.yaml')
  assert.deepEqual(addressesIn(await controllerWith(objects)), { 'web-100': '192.168.10.200 2001:db8:1::1000' })
})

test("the prefixes in a speaker's annotation of 0.1.0 are read", () => {
  const [state] = ofKind('ConfigurationState', objectsIn('0.1.0', 'prefix.yaml'))
  assert.partialDeepStrictEqual(linkReportOf(state!, 'eth0'), {
    prefixes: [{ prefix: '2001:db8:1::/64', isAdvertised: true }],
  })
})

test("the unreachable node in a speaker's annotation of 0.1.0 is read, as not yet confirmed", () => {
  const [state] = ofKind<ConfigurationStateResource>('ConfigurationState', objectsIn('0.1.0', 'unreachable-node.yaml'))
  assert.deepEqual([...reportOf(state!)], [['node3', { timeMs: 1_799_149_225_164, request: '' }]])
})

test('a Service that 0.6.0 has left waiting shares its address again when its key is changed back', async () => {
  const objects = objectsIn('0.6.0', 'waiting-sharer.yaml')
  const waiting = objects.find(({ metadata }) => metadata.name === 'shared-b')!
  Object.assign(waiting.metadata.annotations!, { 'metallb.io/allow-shared-ip': 'one' })
  const { web: _web, ...sharers } = ADDRESSES
  assert.deepEqual(addressesIn(await controllerWith(objects)), sharers)
})

test('Services that 0.7.0 has renumbered get their former addresses when the range returns', async () => {
  const setup = await controllerWith(objectsIn('0.7.0', 'renumbered.yaml'))
  assert.equal(setup.ips('default/web'), '192.168.10.220')
  await setup.setPools(...configOf(objectsIn('0.7.0', 'objects.yaml')).pools)
  assert.deepEqual(addressesIn(setup), ADDRESSES)
})
