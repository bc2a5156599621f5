import assert from 'node:assert/strict'
import { test } from 'node:test'
import { USER_ANNOTATIONS } from '../../api/index.ts'
import {
  ANNOTATION_NAMES,
  isDeprecatedAnnotation,
  misplacedAnnotations,
  unknownAnnotations,
} from './annotation-names.ts'

const hintsFor = (kind: string, key: string) =>
  unknownAnnotations(kind, { annotations: { [key]: 'x' } }).map(({ hint }) => hint)

test('the names are those of the reference', () => {
  const described = USER_ANNOTATIONS.filter(({ type }) => type === undefined).map(({ on, name }) => `${on} ${name}`)
  const known = Object.entries(ANNOTATION_NAMES).flatMap(([kind, names]) => names.map(name => `${kind} ${name}`))
  assert.deepEqual(known.sort(), described.sort())
})

const accepted: [kind: string, key: string][] = [
  ['Service', 'metallb.io/address-pool'],
  ['Service', 'metallb.io/ip-allocated-from-pool'],
  ['Service', 'metallb.universe.tf/ip-allocated-from-pool'],
  ['Service', 'metallb.universe.tf/address-pool'],
  ['Service', 'metallb.universe.tf/loadBalancerIPs'],
  ['Service', 'metallb.universe.tf/allow-shared-ip'],
  ['Service', 'metal.equinix.com/loadbalancer'],
  ['Service', 'example.com/metallb'],
  ['Service', 'purelb.io/allow-shared-ip'],
  ['Service', 'projectcalico.org/loadBalancerIPs'],
  ['BGPPeer', 'metallb.io/passive'],
  ['Gateway', 'metallb.io/address-pool'],
  ['constructor', 'metallb.io/address-pool'],
]
for (const [kind, key] of accepted)
  test(`${key} on a ${kind} is no mistake`, () => assert.deepEqual(hintsFor(kind, key), []))

const mistakes: [kind: string, key: string, hint: string][] = [
  ['Service', 'metallb.io/loadBalancerIP', 'did you mean metallb.io/loadBalancerIPs?'],
  ['Service', 'metallb.io/loadbalancerips', 'did you mean metallb.io/loadBalancerIPs?'],
  ['Service', 'metallb.io/static-ip', 'did you mean metallb.io/loadBalancerIPs?'],
  ['Service', 'metallb.io/ips', 'did you mean metallb.io/loadBalancerIPs?'],
  ['Service', 'metallb.io/address', 'did you mean metallb.io/loadBalancerIPs?'],
  ['Service', 'metallb.io/addresses', 'did you mean metallb.io/loadBalancerIPs?'],
  ['Service', 'metallb.io/share-ip', 'did you mean metallb.io/allow-shared-ip?'],
  ['Service', 'metallb.universe.tf/pool-name', 'did you mean metallb.io/address-pool?'],
  ['Service', 'metallb.universe.tf/preferred-node', 'did you mean metallb.io/preferred-node?'],
  ['Service', 'metallb.universe.io/address-pool', 'did you mean metallb.io/address-pool?'],
  ['Service', 'metalb.io/preferred-node', 'did you mean metallb.io/preferred-node?'],
  ['Service', 'metal-lb.io/preferred-node', 'did you mean metallb.io/preferred-node?'],
  ['Service', 'MetalLB.io/preferred-node', 'did you mean metallb.io/preferred-node?'],
  ['Service', 'metallb.io.preferred-node', 'did you mean metallb.io/preferred-node?'],
  ['Service', 'address-pool', 'did you mean metallb.io/address-pool?'],
  ['Service', 'mettallb.io/address-pool', 'did you mean metallb.io/address-pool?'],
  ['Service', 'metal.lb/address-pool', 'did you mean metallb.io/address-pool?'],
  ['Service', 'universe.tf/address-pool', 'did you mean metallb.io/address-pool?'],
  ['Service', 'meatllb.universe.tf/allow-shared-ip', 'did you mean metallb.io/allow-shared-ip?'],
  ['Service', 'metallb.io/quotas', 'it belongs on the IPAddressPool'],
  ['IPAddressPool', 'metallb.io/address-pool', 'it belongs on the Service'],
  ['IPAddressPool', 'metallb.universe.tf/address-pool', 'it belongs on the Service'],
  ['BGPPeer', 'metallb.io/ttl-secruity', 'did you mean metallb.io/ttl-security?'],
  ['Node', 'metallb.io/drain', 'it is a label of Nodes'],
  ['Node', 'metallb.io/ip-allocated-from-pool', 'Node has metallb.io/return-path-gateways'],
  ['L2Advertisement', 'metallb.io/interface', 'L2Advertisement has no annotations'],
  ['BFDProfile', 'metallb.io/echo', 'BFDProfile has no annotations'],
  ['Community', 'metallb.io/name', 'Community has no annotations'],
]
for (const [kind, key, hint] of mistakes)
  test(`${key} on a ${kind}`, () => assert.deepEqual(hintsFor(kind, key), [hint]))

test('a name that resembles none gets the list of all', () => {
  for (const key of ['metallb.io/ip-family', 'metallb.io/address-family'])
    assert.match(hintsFor('Service', key)[0]!, /^Service has metallb.io\/address-pool, metallb.io\/loadBalancerIPs, /)
})

test('a finding has the path of the annotation or label', () => {
  const labels = { 'metallb.io/address-pool': 'a', 'metallb.io/allow-shared-ip': 'a', 'metallb.io/team': 'b' }
  const annotations = { 'metallb.io/pool': 'a', 'metallb.io/allow-shared-ip': 'a' }
  assert.deepEqual(unknownAnnotations('Service', { annotations, labels }), [
    {
      path: 'metadata.annotations[metallb.io/pool]',
      message: 'unknown annotation metallb.io/pool, which has no effect',
      hint: 'did you mean metallb.io/address-pool?',
    },
    {
      path: 'metadata.labels[metallb.io/address-pool]',
      message: 'metallb.io/address-pool has no effect as a label',
      hint: 'move it to metadata.annotations',
    },
  ])
})

test('only annotations that have an effect are deprecated', () => {
  const keys = ['metallb.universe.tf/address-pool', 'metallb.universe.tf/pool-name', 'metallb.universe.io/address-pool']
  assert.deepEqual(keys.map(isDeprecatedAnnotation), [true, false, false])
})

test('remove-endpoints is in place on a Service of any type, and not on its Pods', () => {
  const hints = (kind: string) =>
    misplacedAnnotations(kind, { 'metallb.io/remove-endpoints': 'true' }).map(({ hint }) => hint)
  assert.deepEqual([hints('Service'), hints('Pod')], [[], ['it belongs on the Service']])
})
