import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aPool, aService } from '../../testing/speaker/cluster-state.ts'
import type { Service } from '../kubernetes/service.ts'
import { Allocator, clusterUseProblems, reconcileService, type UsedRange } from './index.ts'

const pool = aPool({ entries: ['192.0.2.10-192.0.2.20'] })
const [range] = aPool({ entries: ['192.0.2.10/32'] }).ranges
const external = (key: string, port: number, protocol = 'TCP'): UsedRange => ({
  range: range!,
  by: 'spec.externalIPs of a Service',
  external: { key, ports: [{ protocol, port }] },
})

function outcome(change: Partial<Service> & { ips?: string[] }, used: UsedRange[] = []) {
  const allocator = new Allocator({})
  allocator.setPools([pool], used)
  const result = reconcileService(allocator, aService({ ips: [], ...change }))
  const warnings = result.events.filter(({ type }) => type === 'Warning')
  return { ...result, warnings, codes: result.reasons.map(({ code }) => code) }
}

test('a Service keeps an address that is an external IP of another one, with a warning if a port is the same', () => {
  const used = [external('d/ntp', 123), external('d/dns', 80)]
  const { addresses, warnings, codes, condition } = outcome({ ips: ['192.0.2.10'] }, used)
  const message =
    '192.0.2.10 is also in the spec.externalIPs of a Service in another namespace: both have port TCP/80, and ' +
    'kube-proxy sends its traffic to only one of them: remove it there, or name another address'
  assert.deepEqual([addresses[0]?.value, codes], [range!.first, ['externalIPConflict']])
  assert.deepEqual(warnings, [{ type: 'Warning', reason: 'AddressInUse', message, lasts: true }])
  assert.equal(condition?.message, `holds 192.0.2.10 from pool p; ${message}`)
})

test('other ports, the own external IP and other addresses cause no warning', () => {
  for (const used of [external('d/dns', 53), external('d/dns', 80, 'UDP'), external('default/web', 80)])
    assert.deepEqual(outcome({ ips: ['192.0.2.10'] }, [used]).warnings, [])
  assert.deepEqual(outcome({ ips: ['192.0.2.11'] }, [external('d/dns', 80)]).warnings, [])
})

test('an external IP is no fault of the pool, but a change of its ports is noticed', () => {
  assert.deepEqual(clusterUseProblems([pool], [external('d/dns', 80)]), [])
  const allocator = new Allocator({})
  const changes = [80, 80, 53].map(port => allocator.setPools([pool], [external('d/dns', port)]).changed)
  assert.deepEqual(changes, [true, false, true])
})

test('an unknown annotation causes a lasting event, is not called deprecated, and changes no address', () => {
  const { warnings, codes, condition } = outcome({ annotations: { 'metallb.universe.tf/pool-name': 'dmz' } })
  const message =
    'unknown annotation metallb.universe.tf/pool-name, which has no effect: did you mean metallb.io/address-pool?'
  assert.deepEqual(warnings, [{ type: 'Warning', reason: 'unknownAnnotation', message, lasts: true }])
  assert.deepEqual([codes, condition?.message], [['unknownAnnotation'], 'holds 192.0.2.10 from pool p'])
  assert.deepEqual(outcome({ type: 'ClusterIP', annotations: { 'metallb.io/pool': 'dmz' } }).warnings, [])
})

const others = {
  'kube-vip.io/loadbalancerIPs': 'kube-vip',
  'lbipam.cilium.io/ips': 'Cilium',
  'io.cilium/lb-ipam-ips': 'Cilium',
  'projectcalico.org/loadBalancerIPs': 'Calico',
  'purelb.io/addresses': 'PureLB',
  'purelb.io/service-group': 'PureLB',
  'lb.kubesphere.io/v1alpha1': 'OpenELB',
}
for (const [key, other] of Object.entries(others))
  test(`a Service with ${key} is told about loadBalancerClass`, () => {
    const { codes, warnings } = outcome({ ips: ['198.51.100.9'], annotations: { team: 'a', [key]: '198.51.100.9' } })
    assert.deepEqual(codes, ['notInAnyPool', 'otherLoadBalancer'])
    assert.equal(
      warnings[0]?.message,
      `the annotation ${key} is for ${other}, but MetalLB handles the service too and ` +
        `replaces addresses outside its pools: create the service with the spec.loadBalancerClass of ` +
        `${other}, or start MetalLB with --lb-class`,
    )
  })

test('a Service that also asks MetalLB, or has a class, is meant for it', () => {
  const annotations = { 'kube-vip.io/loadbalancerIPs': '192.0.2.11' }
  for (const change of [
    { annotations: { ...annotations, 'metallb.io/loadBalancerIPs': '192.0.2.11' } },
    { annotations: { ...annotations, 'metallb.io/address-pool': 'p' } },
    { annotations, loadBalancerClass: 'metallb' },
  ])
    assert.deepEqual(outcome(change).warnings, [])
})

test('a variable in place of a requested address is named', () => {
  for (const change of [{ loadBalancerIP: '$LB_IP' }, { annotations: { 'metallb.io/loadBalancerIPs': '$LB_IP' } }])
    assert.match(outcome(change).reasons[0]!.message, /^invalid \S+ "\$LB_IP" \(\$LB_IP is a variable: .*\)$/)
  assert.equal(outcome({ loadBalancerIP: 'x' }).reasons[0]!.message, 'invalid spec.loadBalancerIP "x"')
})

test('a requested address with a prefix length is told so', () => {
  const [reason] = outcome({ annotations: { 'metallb.io/loadBalancerIPs': '192.0.2.9/32' } }).reasons
  assert.match(reason!.message, /"192.0.2.9\/32" \(write it without a prefix length\)$/)
})

const REQUESTS_OF_OTHERS: [value: string, advice: RegExp][] = [
  ['192.0.2.14', /^MetalLB does not read .* 192.0.2.14 is in its pool p: to get it, use metallb.io\/loadBalancerIPs;/],
  ['2001:db8::1, 192.0.2.14', /192.0.2.14 is in its pool p/],
]
for (const [value, advice] of REQUESTS_OF_OTHERS)
  test(`a Service that asks kube-vip for ${value} is told how to ask MetalLB`, () => {
    assert.match(outcome({ annotations: { 'kube-vip.io/loadbalancerIPs': value } }).warnings[0]!.message, advice)
  })

test('spec.loadBalancerIP asks MetalLB too, if the address is in a pool', () => {
  const codesFor = (ip: string) => outcome({ loadBalancerIP: ip, annotations: { 'lbipam.cilium.io/ips': ip } }).codes
  assert.deepEqual(codesFor('192.0.2.14'), [])
  assert.deepEqual(codesFor('198.51.100.9'), ['notInAnyPool', 'otherLoadBalancer'])
})
