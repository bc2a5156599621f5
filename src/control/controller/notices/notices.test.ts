import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  bfdProfiles,
  bgpAdvertisements,
  bgpPeers,
  communities,
  ipAddressPools,
  l2Advertisements,
  namespaces,
  nodes,
  services,
} from '../../../api/index.ts'
import type { EventTarget } from '../../../ports/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { ClusterUse } from '../../shared/cluster-use/index.ts'
import { Notices } from './index.ts'
import { AT_ONCE, GRACE_MS } from './reported-notices.ts'

const namespace = 'metallb-system'

/** A leading controller on an empty cluster. */
function open({ active = true } = {}) {
  const kube = new FakeKube()
  const clock = new FakeClock()
  const events: string[] = []
  const recorder = {
    event: (on: EventTarget, type: string, reason: string, message: string) =>
      void events.push(`${on.kind} ${on.name}: ${type} ${reason} ${message}`),
  }
  const informer = kube.informer(services)
  const clusterUse = new ClusterUse({
    nodes: kube.informer(nodes),
    services: informer,
    lbClass: '',
    api: kube,
    clock,
    log: new FakeLog(),
  })
  clusterUse.start()
  const notices = new Notices({
    recorder,
    clock,
    namespace,
    lbClass: '',
    services: informer,
    clusterUse,
    sources: {
      pools: kube.informer(ipAddressPools),
      communities: kube.informer(communities),
      namespaces: kube.informer(namespaces),
      l2Advertisements: kube.informer(l2Advertisements),
      bgpAdvertisements: kube.informer(bgpAdvertisements),
      peers: kube.informer(bgpPeers),
      bfdProfiles: kube.informer(bfdProfiles),
    },
  })
  notices.start()
  notices.setActive(active)
  const pool = (name: string, range: string, generation = 1) =>
    kube.put(ipAddressPools, { metadata: { name, namespace, generation }, spec: { addresses: [range] } })
  const service = (name: string, ip?: string, labels = {}, spec = {}) =>
    kube.put(services, {
      metadata: { name, namespace: 'shop', labels },
      spec: { type: 'LoadBalancer', ...spec },
      status: { loadBalancer: ip === undefined ? {} : { ingress: [{ ip }] } },
    })
  const l2 = (spec = {}) => kube.put(l2Advertisements, { metadata: { name: 'l2', namespace, generation: 1 }, spec })
  /** Waits until all events must have been written. */
  const wait = () => {
    for (let round = 0; round < 3; round++) clock.advance(GRACE_MS)
    return events.splice(0)
  }
  return { kube, clock, events, notices, pool, service, l2, wait }
}

const POOL =
  'IPAddressPool blue: Warning notAdvertised no L2Advertisement or BGPAdvertisement selects pool blue: ' +
  'addresses are assigned, but no node announces them'
const WEB =
  'Service web: Warning notAdvertised no node announces it: no L2Advertisement or BGPAdvertisement selects pool blue'

test('a pool without an advertisement causes one event on pool and Service, and another if the problem returns', () => {
  const { kube, pool, service, l2, wait } = open()
  pool('blue', '192.0.2.0/24')
  service('waits')
  assert.deepEqual(wait(), [], 'a pool without assigned addresses causes no event')
  service('web', '192.0.2.1')
  assert.deepEqual(wait(), [POOL, WEB])
  service('web', '192.0.2.1', { touched: 'again' })
  assert.deepEqual(wait(), [])
  l2({ ipAddressPools: ['other'] })
  assert.deepEqual(wait(), [])
  l2()
  kube.put(l2Advertisements, { metadata: { name: 'l2', namespace, generation: 2 }, spec: { ipAddressPools: ['blue'] } })
  assert.deepEqual(wait(), [])
  kube.remove(l2Advertisements, { name: 'l2', namespace })
  assert.deepEqual(wait(), [POOL, WEB])
})

test('if the advertisements select other Services, only the Service gets an event', () => {
  const { kube, pool, service, wait } = open()
  pool('blue', '192.0.2.0/24')
  kube.put(bgpAdvertisements, {
    metadata: { name: 'prod', namespace },
    spec: { serviceSelectors: [{ matchLabels: { env: 'prod' } }] },
  })
  service('web', '192.0.2.1', { env: 'prod' })
  service('dev', '192.0.2.2', { env: 'dev' })
  assert.deepEqual(wait(), [
    'Service dev: Warning notAdvertised no node announces it: ' +
      'the advertisements of pool blue, prod, select other services',
  ])
})

test('a problem that is solved soon causes no event, and neither do Services of another class', () => {
  const { pool, service, l2, clock, events, wait } = open()
  pool('blue', '192.0.2.0/24')
  service('web', '192.0.2.1')
  clock.advance(GRACE_MS)
  l2()
  assert.deepEqual([...events, ...wait()], [])
  const other = open()
  other.pool('blue', '192.0.2.0/24')
  other.service('web', '192.0.2.1', {}, { loadBalancerClass: 'other' })
  assert.deepEqual(other.wait(), [])
})

test('invalid objects get an event with the reason, and earlier events are not repeated', () => {
  const { pool, service, wait } = open()
  pool('blue', '192.0.2.0/24')
  service('web', '192.0.2.1')
  assert.deepEqual(wait(), [POOL, WEB])
  pool('green', '192.0.2.128/25')
  const [rejected, ...more] = wait()
  assert.deepEqual(more, [])
  assert.match(
    rejected!,
    new RegExp(
      '^IPAddressPool green: Warning configRejected the last valid configuration stays in force: ' +
        String.raw`spec\.addresses\[0\]: CIDR .* overlaps`,
    ),
  )
  pool('green', '192.0.3.0/24', 2)
  assert.deepEqual(wait(), [], 'the Service already has its event')
})

test('a peer with several errors gets one event with all of them, cut to the maximum length', () => {
  const { kube, wait } = open()
  const spec = { myASN: 64512, peerASN: 64513, peerAddress: 'x'.repeat(2000), holdTime: '1s', bfdProfile: 'none' }
  kube.put(bgpPeers, { metadata: { name: 'tor', namespace }, spec })
  const [events, ...more] = wait()
  assert.deepEqual(more, [])
  assert.match(events!, /^BGPPeer tor: Warning configRejected the last valid configuration stays in force: spec\./)
  assert.ok(events!.length <= 1024 + 'BGPPeer tor: Warning configRejected '.length)
})

test('many events are written in portions', () => {
  const { pool, service, clock, events } = open()
  pool('blue', '192.0.2.0/24')
  for (let index = 0; index < AT_ONCE + 20; index++) service(`web-${index}`, `192.0.2.${index}`)
  clock.advance(2 * GRACE_MS)
  assert.equal(events.splice(0).length, AT_ONCE)
  clock.advance(GRACE_MS)
  assert.equal(events.length, 21, 'including the one for the pool')
  clock.advance(10 * GRACE_MS)
  assert.equal(events.length, 21)
  assert.equal(clock.armed, 0)
})

test('only the leading controller writes events', () => {
  const { notices, pool, service, wait } = open({ active: false })
  pool('blue', '192.0.2.0/24')
  service('web', '192.0.2.1')
  assert.deepEqual(wait(), [])
  notices.setActive(true)
  assert.deepEqual(wait(), [POOL, WEB])
  notices.setActive(false)
  notices.setActive(true)
  assert.deepEqual(wait(), [POOL, WEB], 'a new leader does not know the earlier events')
})

test('a pool that contains the address of a Node gets one event', () => {
  const { kube, pool, wait } = open()
  pool('blue', '192.0.2.0/24')
  kube.put(nodes, { metadata: { name: 'n1' }, status: { addresses: [{ type: 'InternalIP', address: '192.0.2.7' }] } })
  const [event = '', ...others] = wait()
  assert.match(
    event,
    /^IPAddressPool blue: Warning AddressInUse spec\.addresses\[0\]: .* itself: 192\.0\.2\.7 \(node n1\)/,
  )
  assert.deepEqual(others, [])
  pool('blue', '192.0.2.128/25', 2)
  assert.deepEqual(wait(), [])
})
