import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { POOL_ANNOTATION } from '../../core/kubernetes/service.ts'
import { pod, pool, service, withMetadata } from '../../testing/kubernetes/cluster-objects.ts'
import { clusterOf } from '../source/index.ts'
import { statusOf } from './index.ts'

function statusWith(services: KubeObject[], namespace?: string) {
  const cluster = clusterOf(
    [pod('controller', 'controller'), pool('lan', ['192.0.2.0/28']), ...services],
    'metallb-system',
  )
  return statusOf({ cluster, selection: { namespace } }, { hash: sha256, lbClass: 'example.com/lan' })
}

const web = (ip?: string, annotations = {}) => withMetadata(service('web', ip), { annotations })
const MISTYPED = service('web', undefined, { loadBalancerClass: 'metallb.io/metallb' })
const FROM_LAN = { [POOL_ANNOTATION]: 'lan' }
const FOREIGN = service('cloud', '198.51.100.1')

const CASES: [name: string, services: KubeObject[], status?: string][] = [
  ['is pending, and its class names MetalLB', [MISTYPED, FOREIGN], 'fail'],
  ['is pending, and requests a pool', [web(undefined, { 'metallb.io/address-pool': 'lan' })], 'fail'],
  ['is pending, and nobody serves its class', [web()], 'warn'],
  ['is pending at another load balancer', [web(), FOREIGN]],
  ['got its address before MetalLB had a class', [web('192.0.2.1', FROM_LAN), FOREIGN], 'fail'],
  ['has moved to another load balancer', [web('198.51.100.2', FROM_LAN)]],
  ['has an address in our pool from another load balancer', [web('192.0.2.1')]],
]
for (const [name, services, expected] of CASES)
  test(`a Service of another class that ${name}: ${expected ?? 'not mentioned'}`, () => {
    const found = statusWith(services).problems.filter(({ code }) => code === 'notOurService')
    assert.deepEqual(
      found.map(problem => [problem.status, problem.services]),
      expected === undefined ? [] : [[expected, ['default/web']]],
    )
  })

test('both classes are named, unless the user asks about another namespace', () => {
  const problemIn = (namespace: string) =>
    statusWith([MISTYPED], namespace).problems.find(({ code }) => code === 'notOurService')
  assert.match(problemIn('default')!.summary, /"metallb.io\/metallb", only class "example.com\/lan"/)
  assert.equal(problemIn('shop'), undefined)
})
