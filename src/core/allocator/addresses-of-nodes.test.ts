import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aPool, aService } from '../../testing/speaker/cluster-state.ts'
import type { Pool } from '../config/index.ts'
import { formatAddress } from '../ip/index.ts'
import { LAST_IPS_ANNOTATION, type Service } from '../kubernetes/service.ts'
import { Allocator, clusterUseProblems, reconcileService, type UsedRange } from './index.ts'

const [FIRST, SECOND] = ['192.0.2.16', '192.0.2.17']
const usedBy = (by: string, ip: string): UsedRange => ({ by, range: aPool({ entries: [`${ip}/32`] }).ranges[0]! })
const ofNode = (ip: string): UsedRange => ({ ...usedBy('node solo', ip), isOfNode: true })
const poolOf = (...entries: string[]) => aPool({ name: 'host', entries })
const HOST = poolOf(`${FIRST}/32`)
const BOTH = poolOf(`${FIRST}/31`)
const SHARED = { 'metallb.io/allow-shared-ip': 'key' }

/** The result reconciles a new Service with one port. */
function open(pools: Pool[], used = [ofNode(FIRST)]) {
  const allocator = new Allocator({})
  allocator.setPools(pools, used)
  return (port: number, change: Partial<Service> & { ips?: string[] } = {}) => {
    const service = aService({ name: `port-${port}`, ips: [], ports: [{ protocol: 'TCP', port }], ...change })
    const result = reconcileService(allocator, service)
    return { ...result, ip: result.addresses.map(formatAddress).join(), codes: result.reasons.map(({ code }) => code) }
  }
}

test("a pool with only a node's address assigns it with a warning, and a sharing key joins", () => {
  const create = open([HOST])
  for (const port of [80, 443]) {
    const { ip, codes } = create(port, { annotations: SHARED })
    assert.deepEqual([ip, codes], [FIRST, ['usedByCluster']])
  }
  assert.deepEqual(create(8080).codes, ['poolFull'])
  assert.match(clusterUseProblems([HOST], [ofNode(FIRST)])[0]!.hint!, /^the pool has no others, so Services get them/)
})

const CASES: [name: string, pools: Pool[], used: UsedRange[], ips: string[]][] = [
  ['two nodes', [BOTH], [ofNode(FIRST), ofNode(SECOND)], [FIRST, SECOND]],
  ['a node and a free address', [BOTH], [ofNode(FIRST)], [SECOND, '']],
  ['two nodes with one address, and a free one', [BOTH], [ofNode(FIRST), ofNode(FIRST)], [SECOND, '']],
  ['a node and the gateway', [BOTH], [ofNode(FIRST), usedBy('the gateway of a node', SECOND)], ['', '']],
  ['a node whose address another load balancer uses', [HOST], [ofNode(FIRST), usedBy('a Service', FIRST)], ['', '']],
  ['a node and an IPv6 range', [poolOf(`${FIRST}/32`, '2001:db8::/120')], [ofNode(FIRST)], [FIRST, '']],
  [
    'a node, beside another pool',
    [HOST, aPool({ name: 'lan', entries: [`${SECOND}/32`] })],
    [ofNode(FIRST)],
    [SECOND, FIRST],
  ],
]
for (const [name, pools, used, ips] of CASES)
  test(`a pool with ${name} assigns ${ips.filter(Boolean).join(' and ') || 'nothing'}`, () => {
    const create = open(pools, used)
    assert.deepEqual([create(80).ip, create(81).ip], ips)
  })

for (const [port, user] of Object.entries({ 22: 'SSH', 6443: 'the API server', 10250: 'kubelet' }))
  test(`a Service with the port of ${user} gets a node's address only on request`, () => {
    const create = open([HOST])
    const ways: Partial<Service>[] = [
      {},
      { annotations: { 'metallb.io/address-pool': 'host' } },
      { annotations: { [LAST_IPS_ANNOTATION]: `${aService({ name: `port-${port}` }).key}=${FIRST}` } },
    ]
    for (const change of ways) {
      const { ip, codes, events } = create(Number(port), change)
      assert.deepEqual([ip, codes], ['', ['portOfNode']])
      assert.match(events[0]!.message, new RegExp(`TCP/${port} from ${user}.* metallb.io/loadBalancerIPs`))
    }
    assert.equal(create(80, { annotations: SHARED }).ip, FIRST)
    assert.equal(create(Number(port), { annotations: SHARED }).ip, '')
    assert.equal(create(Number(port), { annotations: { ...SHARED, 'metallb.io/loadBalancerIPs': FIRST } }).ip, FIRST)
  })

test('such a Service keeps the address that it has, and gets one from any other pool', () => {
  assert.equal(open([HOST])(22, { ips: [FIRST] }).ip, FIRST)
  assert.equal(open([BOTH])(22).ip, SECOND)
})
