import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { parseConfig, parseService } from '../../../api/index.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import { pool, service, withMetadata } from '../../../testing/kubernetes/cluster-objects.ts'
import { addressesOf, keptAddresses, lostAddresses, predict } from './index.ts'

function holder(name: string, ips: string[], spec: object = {}, annotations: object = {}) {
  const metadata = { namespace: 'default', annotations: { 'metallb.io/ip-allocated-from-pool': 'lan', ...annotations } }
  const status = { loadBalancer: { ingress: ips.map(ip => ({ ip })) } }
  return parseService({ ...withMetadata(service(name, undefined, spec), metadata), status } as KubeObject)
}

const dual = (ipFamilyPolicy: string) => ({ ipFamilyPolicy, clusterIPs: ['10.96.0.1', 'fd00::1'] })
const SERVICES = [
  holder('plain', ['192.0.2.1']),
  holder('pinned', ['192.0.2.2'], { loadBalancerIP: '192.0.2.2' }),
  holder('required', ['192.0.2.3', '2001:db8::3'], dual('RequireDualStack')),
  holder('preferred', ['192.0.2.4', '2001:db8::4'], dual('PreferDualStack')),
  holder('several', ['192.0.2.5', '192.0.2.6', '2001:db8::5', '2001:db8::6'], dual('RequireDualStack'), {
    'metallb.io/addresses-per-family': '2',
  }),
]
const ENTRIES = [...SERVICES.flatMap(addressesOf), '192.0.2.9', '2001:db8::9'].map(ip => `${ip}-${ip}`)

test('the webhook finds the same Services to lose an address as a plan does', async () => {
  const property = fc.property(fc.subarray(ENTRIES, { minLength: 1 }), entries => {
    const parsed = parseConfig({ pools: [pool('lan', entries) as never] })
    assert.ok('config' in parsed)
    const kept = keptAddresses(parsed.config.pools, SERVICES)
    const { services } = predict(parsed.config.pools, [], SERVICES, '')
    for (const [index, before] of SERVICES.entries()) {
      const loses = (after: readonly string[]) => lostAddresses(addressesOf(before), after).length > 0
      assert.equal(loses(kept.get(before.key)!), loses(addressesOf(services[index]!)), before.key)
    }
  })
  await fc.assert(property, { numRuns: 300 })
})

test('a lost address is paired with a new one of its family', () => {
  assert.deepEqual(lostAddresses(['192.0.2.1', '192.0.2.2', '2001:db8::1'], ['2001:db8::2', '192.0.2.2']), [
    { address: '192.0.2.1' },
    { address: '2001:db8::1', replacement: '2001:db8::2' },
  ])
})
