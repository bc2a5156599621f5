import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { FIRST, followingPoolResource } from '../../testing/controller/link-prefix.ts'
import { object } from '../../testing/kubernetes/cluster-objects.ts'
import { clusterOf } from '../source/index.ts'
import { planCluster, withChange } from './index.ts'

function service(ip?: string): KubeObject {
  const annotations = ip === undefined ? undefined : { 'metallb.io/ip-allocated-from-pool': 'p' }
  const spec = { type: 'LoadBalancer', clusterIPs: ['fd96::1'], ports: [{ port: 80 }] }
  const status = { loadBalancer: ip === undefined ? {} : { ingress: [{ ip }] } }
  return object('v1', 'Service', { name: 'web', namespace: 'default', annotations }, { spec, status })
}

/** The addresses and warnings after a pool without status is applied. */
function planned(...stored: KubeObject[]): string[] {
  const plan = planCluster(clusterOf(withChange(stored, [followingPoolResource()]), 'metallb-system'), { hash: sha256 })
  assert.ok(plan.kind === 'plan')
  return [...plan.services.flatMap(({ addresses }) => addresses), ...plan.warnings.map(({ message }) => message)]
}

const ASSUMES = 'the prefix of eth0 is not known yet, so the plan assumes'

test('a pool that is applied again keeps its prefix', () => {
  assert.deepEqual(planned(followingPoolResource(FIRST), service()), ['2001:db8:1::1000'])
})

test('a new pool is planned with an example prefix, or with the one that its Services have', () => {
  assert.deepEqual(planned(service()), ['2001:db8::1000', `${ASSUMES} 2001:db8::/64`])
  assert.deepEqual(planned(service('2001:db8:1::1005')), ['2001:db8:1::1005', `${ASSUMES} ${FIRST}`])
})
