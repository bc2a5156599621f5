/** What users see of a reconciliation: addresses, condition, events and log lines. People search for these texts. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  allocatorOf,
  annotated,
  dualStack,
  range,
  type ServiceChange,
  service,
} from '../../testing/controller/allocator.ts'
import { poolOf } from '../../testing/controller/service-setup.ts'
import type { Pool } from '../config/index.ts'
import { formatAddress } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import { type AllocationResult, type ReconcileOptions, reconcileService } from './index.ts'

const BLUE = poolOf('blue', ['10.0.0.1-10.0.0.2', 'fd00::1/128'])
const GREEN = poolOf('green', ['10.1.0.1/32'])

function seen({ addresses, condition, events, logs, reasons, result }: AllocationResult) {
  return {
    addresses: addresses.map(formatAddress),
    condition: condition && `${condition.allocated} ${condition.reason}: ${condition.message}`,
    events: events.map(({ type, reason, message, lasts }) => `${type} ${reason}${lasts ? ' (lasts)' : ''}: ${message}`),
    logs: logs.map(({ level, fields }): object => ({ level, ...fields })),
    codes: reasons.map(({ code }): string => code),
    result,
  }
}

interface Case extends Partial<ReturnType<typeof seen>> {
  name: string
  web: ServiceChange
  pools?: Pool[]
  others?: Service[]
  options?: ReconcileOptions
}

const FAILED = 'error, no retry'
const assignedLog = (...ip: string[]) => ({
  level: 'info',
  event: 'ipAllocated',
  ip,
  msg: 'IP address assigned by controller',
})
const cleared = (level: string, reason: string, msg: string) => ({ level, event: 'clearAssignment', reason, msg })

const NO_IPV6 =
  'no available IPs in pool green for ipv6 IPFamily (IPAddressPool metallb-system/green: has no ipv6 addresses)'
const UNKNOWN_POOL = 'unknown pool "red" (the pools are blue, green)'
const NO_FAMILY = 'IPFamilyForAddresses: Invalid address ["None"]'
const NO_CLUSTER_FAMILY = `Failed to retrieve ClusterIPs IPFamily for ["None"] None: ${NO_FAMILY}`
const TWO_IPV4 = 'IPFamilyForAddresses: same address family ["10.0.0.1" "10.0.0.2"]'
const ONE_CLUSTER_IP = 'Service requires dual stack but not enough clusterips [10.96.0.10]'
const NOT_IN_POOL = '["10.9.0.1"] is not allowed in config (10.9.0.1 is in no pool)'
const KEPT = 'no pool has 10.9.0.1, fd09::1: the service keeps it for 5 minutes'

const cases: Case[] = [
  {
    name: 'a new Service gets the first address',
    web: {},
    addresses: ['10.0.0.1'],
    condition: 'true Allocated: holds 10.0.0.1 from pool blue',
    events: ['Normal IPAllocated: Assigned IP ["10.0.0.1"]'],
    logs: [assignedLog('10.0.0.1')],
    codes: [],
    result: 'success',
  },
  {
    name: 'a Service keeps its address without a word',
    web: { ips: ['10.0.0.2', 'fd00::1'], ...dualStack('RequireDualStack') },
    condition: 'true Allocated: holds 10.0.0.2, fd00::1 from pool blue',
    events: [],
    logs: [],
  },
  {
    name: 'a Service of another type loses its address, and has no condition',
    web: { type: 'NodePort', ips: ['10.9.0.1'] },
    options: { keepWithoutPool: 'for 5 minutes' },
    addresses: [],
    condition: undefined,
    logs: [cleared('debug', 'notLoadBalancer', 'not a LoadBalancer')],
    codes: ['notLoadBalancer'],
    result: 'success',
  },
  {
    name: 'there are no pools',
    web: {},
    pools: [],
    condition: 'false NoPools: there are no address pools: create an IPAddressPool',
    events: [
      'Warning AllocationFailed (lasts): Failed to allocate IP for "default/web": there are no address pools: ' +
        'create an IPAddressPool',
    ],
    logs: [cleared('debug', 'noConfig', 'pools are empty')],
    codes: ['noConfig'],
    result: FAILED,
  },
  {
    name: 'the Service has no cluster IP',
    web: { clusterIPs: [] },
    condition: 'false NoClusterIPs: the service has no cluster IP',
    logs: [cleared('info', 'noClusterIPs', 'No ClusterIPs')],
    codes: ['noClusterIPs'],
  },
  {
    name: 'RequireDualStack has one cluster IP',
    web: { ipFamilyPolicy: 'RequireDualStack' },
    condition: `false NotEnoughClusterIPs: ${ONE_CLUSTER_IP}`,
    events: [`Warning not enough clusterips (lasts): ${ONE_CLUSTER_IP}`],
    logs: [cleared('error', 'requires dual stack but clusterips are not dual stack', ONE_CLUSTER_IP)],
    codes: ['notEnoughClusterIPs'],
  },
  {
    name: 'a cluster IP without a family leaves the status as it is',
    web: { clusterIPs: ['None'], ips: ['10.0.0.2'] },
    addresses: ['10.0.0.2'],
    condition: `false UnknownFamily: ${NO_CLUSTER_FAMILY}`,
    events: [`Warning noclusterIPsIPFamily (lasts): ${NO_CLUSTER_FAMILY}`],
    logs: [{ ...cleared('error', 'noclusterIPsIPFamily', NO_CLUSTER_FAMILY), error: NO_FAMILY }],
    codes: ['invalidFamilies'],
    result: FAILED,
  },
  {
    name: 'two addresses of one family in the status are replaced',
    web: { ips: ['10.0.0.1', '10.0.0.2'] },
    events: [
      `Warning nolbIPsIPFamily: Failed to retrieve LBIPs IPFamily for ["10.0.0.1" "10.0.0.2"]: ${TWO_IPV4}`,
      'Normal IPAllocated: Assigned IP ["10.0.0.1"]',
    ],
    logs: [
      {
        ...cleared(
          'error',
          'nolbIPsIPFamily',
          `Failed to retrieve LBIPs IPFamily for ["10.0.0.1" "10.0.0.2"]: ${TWO_IPV4}`,
        ),
        error: TWO_IPV4,
      },
      assignedLog('10.0.0.1'),
    ],
  },
  {
    name: 'a status with a text that is no address is replaced',
    web: { ips: ['10.0.0.2', 'nonsense'] },
    events: [
      'Warning nolbIPsIPFamily: Failed to retrieve LBIPs IPFamily for ["10.0.0.2" "<nil>"]: ' +
        'IPFamilyForAddresses: Invalid address ["10.0.0.2" "<nil>"]',
      'Normal IPAllocated: Assigned IP ["10.0.0.1"]',
    ],
  },
  {
    name: 'an address of no pool is replaced',
    web: { ips: ['10.9.0.1'] },
    events: [
      `Normal ClearAssignment: current IP for "default/web" not allowed by config, will attempt for new IP ` +
        `assignment: ${NOT_IN_POOL}`,
      'Normal IPAllocated: Assigned IP ["10.0.0.1"]',
    ],
    logs: [
      {
        level: 'info',
        event: 'clearAssignment',
        error: NOT_IN_POOL,
        msg: 'current IP not allowed by config, clearing',
      },
      assignedLog('10.0.0.1'),
    ],
    codes: ['notInAnyPool'],
  },
  {
    name: 'addresses of no pool are kept during the grace period',
    web: { ips: ['10.9.0.1', 'fd09::1', 'nonsense'] },
    options: { keepWithoutPool: 'for 5 minutes' },
    addresses: ['10.9.0.1', 'fd09::1'],
    condition: `false WaitingForPool: ${KEPT}`,
    events: [`Warning WaitingForPool (lasts): ${KEPT}`],
    codes: ['waitingForPool'],
    result: 'success',
  },
  {
    name: 'the grace period does not concern an address that has a pool',
    web: { ips: ['10.0.0.2'] },
    options: { keepWithoutPool: 'for 5 minutes' },
    condition: 'true Allocated: holds 10.0.0.2 from pool blue',
  },
  {
    name: 'the requested pool does not exist',
    web: annotated({ 'address-pool': 'red' }),
    addresses: [],
    condition: `false AllocationFailed: ${UNKNOWN_POOL}`,
    events: [`Warning AllocationFailed (lasts): Failed to allocate IP for "default/web": ${UNKNOWN_POOL}`],
    logs: [{ level: 'error', op: 'allocateIPs', error: UNKNOWN_POOL, msg: 'IP allocation failed' }],
    codes: ['unknownPool'],
    result: FAILED,
  },
  {
    name: 'a Service that requests another pool moves',
    web: { ips: ['10.0.0.1'], ...annotated({ 'address-pool': 'green' }) },
    logs: [
      cleared('info', 'differentPoolRequested', 'user requested a different pool than the one currently assigned'),
      assignedLog('10.1.0.1'),
    ],
    codes: ['differentPoolRequested'],
  },
  {
    name: 'a Service that requests another address moves',
    web: { ips: ['10.0.0.1'], loadBalancerIP: '10.0.0.2' },
    logs: [
      cleared('info', 'differentIPRequested', 'user requested a different IP than the one currently assigned'),
      assignedLog('10.0.0.2'),
    ],
    codes: ['differentIPRequested'],
  },
  {
    name: 'with keepUntilReplaced, a Service moves in one step',
    web: { ips: ['10.0.0.1'], ...annotated({ 'address-pool': 'green' }) },
    options: { keepUntilReplaced: true },
    logs: [assignedLog('10.1.0.1')],
  },
  {
    name: 'with keepUntilReplaced, a Service keeps its address while the requested one is impossible',
    web: { ips: ['10.0.0.1'], loadBalancerIP: '10.9.0.1' },
    options: { keepUntilReplaced: true },
    addresses: ['10.0.0.1'],
    condition: `true AllocationFailed: ${NOT_IN_POOL}`,
    result: FAILED,
  },
  {
    name: 'an invalid request costs no address',
    web: { ips: ['10.0.0.2'], loadBalancerIP: 'x' },
    addresses: ['10.0.0.2'],
    condition: 'true LoadBalancerFailed: invalid requested loadbalancer IPs: invalid spec.loadBalancerIP "x"',
    events: ['Warning LoadBalancerFailed (lasts): invalid requested loadbalancer IPs: invalid spec.loadBalancerIP "x"'],
    logs: [
      {
        level: 'error',
        event: 'loadbalancerIP',
        error: 'invalid spec.loadBalancerIP "x"',
        msg: 'invalid requested loadbalancer IPs',
      },
    ],
    codes: ['invalidRequest'],
    result: FAILED,
  },
  {
    name: 'a Service that adds an address to its request keeps the one that it has',
    web: {
      ips: ['10.0.0.2'],
      ...dualStack('RequireDualStack'),
      ...annotated({ loadBalancerIPs: '10.0.0.2, fd00::1' }),
    },
    logs: [assignedLog('10.0.0.2', 'fd00::1')],
  },
  {
    name: 'a Service that becomes dual-stack gets the second family',
    web: { ips: ['10.0.0.2'], ...dualStack('PreferDualStack') },
    addresses: ['10.0.0.2', 'fd00::1'],
    events: ['Normal IPAllocated: Assigned additional IP "fd00::1"'],
    logs: [{ ...assignedLog('10.0.0.2', 'fd00::1'), msg: 'Additional IP address assigned by controller' }],
  },
  {
    name: 'PreferDualStack stays in a pool with one family',
    web: { ips: ['10.1.0.1'], ...dualStack('PreferDualStack') },
    addresses: ['10.1.0.1'],
    condition: `true AdditionalAssignFailed: ${NO_IPV6}`,
    events: [`Normal AdditionalAssignFailed (lasts): cannot assign additional IP in PreferDualStack: ${NO_IPV6}`],
    logs: [
      {
        level: 'info',
        event: 'tryAssignAdditionalIP',
        error: NO_IPV6,
        msg: `cannot assign additional IP in PreferDualStack: ${NO_IPV6}`,
      },
    ],
    codes: ['familyMissing'],
    result: 'success',
  },
  {
    name: 'RequireDualStack leaves a pool with one family',
    web: { ips: ['10.1.0.1'], ...dualStack('RequireDualStack') },
    addresses: ['10.0.0.1', 'fd00::1'],
  },
  {
    name: 'PreferDualStack that loses a family moves to a pool with both',
    web: { ips: ['10.1.0.1', 'fd09::1'], ...dualStack('PreferDualStack') },
    addresses: ['10.0.0.1', 'fd00::1'],
  },
  {
    name: 'PreferDualStack that loses a family stays if no pool has both',
    web: { ips: ['10.1.0.1', 'fd09::1'], ...dualStack('PreferDualStack') },
    others: [service('other', { ips: ['fd00::1'] })],
    addresses: ['10.1.0.1'],
  },
  {
    name: 'a Service that asks for three addresses gets the two that the pool has',
    web: annotated({ 'addresses-per-family': '3' }),
    addresses: ['10.0.0.1', '10.0.0.2'],
    events: [
      'Normal IPAllocated: Assigned IP ["10.0.0.1"]',
      'Normal IPAllocated: Assigned additional IP "10.0.0.2"',
      'Normal AdditionalAssignFailed (lasts): cannot assign as many addresses as requested: ' +
        'no available IPs in pool blue for ipv4 IPFamily (IPAddressPool metallb-system/blue: ' +
        'exhausted (2/2 ipv4 addresses in use))',
    ],
  },
  {
    name: 'a deprecated annotation works, with a warning',
    web: { annotations: { 'metallb.universe.tf/address-pool': 'green', team: 'shop' } },
    events: [
      'Normal IPAllocated: Assigned IP ["10.1.0.1"]',
      'Warning deprecatedAnnotation: Service uses deprecated annotation metallb.universe.tf/address-pool',
    ],
    logs: [
      assignedLog('10.1.0.1'),
      {
        level: 'warn',
        event: 'deprecatedAnnotation',
        annotation: 'metallb.universe.tf/address-pool',
        msg: 'The used annotation is deprecated. Support might get removed in future versions',
      },
    ],
  },
  {
    name: 'the warning is not repeated while nothing changes',
    web: {
      ips: ['10.1.0.1'],
      annotations: { 'metallb.universe.tf/address-pool': 'green', 'metallb.io/ip-allocated-from-pool': 'green' },
    },
    events: [],
  },
]

for (const { name, web, pools = [BLUE, GREEN], others, options, ...expected } of cases)
  test(name, () => {
    const actual = seen(reconcileService(allocatorOf(pools, others), service('web', web), options))
    assert.deepEqual(actual, { ...actual, ...expected })
  })

test('a Service gets an address of a node on request, with a warning', () => {
  const allocator = allocatorOf([])
  allocator.setPools([BLUE], [{ range: range('10.0.0.1/32'), by: 'node a' }])
  const { condition, events, codes } = seen(reconcileService(allocator, service('web', { loadBalancerIP: '10.0.0.1' })))
  assert.match(condition!, /^true Allocated: holds 10.0.0.1 from pool blue; 10.0.0.1 is also used .* \(node a\)/)
  assert.match(events[1]!, /^Warning AddressInUse \(lasts\): 10.0.0.1 is also used by the cluster itself/)
  assert.deepEqual(codes, ['usedByCluster'])
})
