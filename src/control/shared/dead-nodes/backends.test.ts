import assert from 'node:assert/strict'
import { test } from 'node:test'
import { GATEWAY_GROUP, httpRoutes, type ReferenceGrantResource, referenceGrants } from '../../../api/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import {
  backendKeys,
  type CachedRoute,
  onlyIngressBackends,
  onlyIngressRouteBackends,
  onlyRouteBackends,
} from './backends.ts'

const metadata = { namespace: 'shop', name: 'route' }

function keysOf(route: CachedRoute, grant?: ReferenceGrantResource): string[] {
  const kube = new FakeKube()
  if (grant !== undefined) kube.put(referenceGrants, grant)
  const routes = { ...kube.informer(httpRoutes), list: () => [route] }
  return [...backendKeys({ routes: [routes], grants: kube.informer(referenceGrants) })]
}

test('an Ingress names its default back end and the Services of its paths', () => {
  const to = (name: string) => ({ service: { name } })
  const rules = [{}, { http: { paths: [{ backend: to('cart') }, { backend: {} }] } }]
  const ingress = onlyIngressBackends({ metadata, spec: { defaultBackend: to('web'), rules } })
  assert.deepEqual(keysOf(ingress), ['shop/web', 'shop/cart'])
  assert.deepEqual(keysOf(onlyIngressBackends({ metadata })), [])
})

test('without a grant, a route names only Services of its own namespace', () => {
  const backendRefs = [
    { name: 'web' },
    { name: 'cart', group: '', kind: 'Service', namespace: 'shop' },
    { name: 'other-kind', kind: 'Bucket' },
    { name: 'other-group', group: 'serving.knative.dev' },
    { name: 'db', namespace: 'bank' },
  ]
  const route = onlyRouteBackends({ metadata, spec: { rules: [{}, { backendRefs }] } })
  assert.deepEqual(keysOf(route), ['shop/web', 'shop/cart'])
})

test('an IngressRoute names only Services of its own namespace', () => {
  const services = [
    { name: 'web' },
    { name: 'cart', kind: 'Service', namespace: 'shop' },
    { name: 'search', namespace: '' },
    { name: 'weighted', kind: 'TraefikService' },
    { name: 'db', namespace: 'bank' },
  ]
  const route = onlyIngressRouteBackends({ kind: 'IngressRoute', metadata, spec: { routes: [{}, { services }] } })
  const spec = {
    from: [{ group: 'traefik.io', kind: 'IngressRoute', namespace: 'shop' }],
    to: [{ group: '', kind: 'Service' }],
  }
  // Traefik reads no ReferenceGrant for an IngressRoute.
  const grant = { metadata: { namespace: 'bank', name: 'grant' }, spec }
  assert.deepEqual(keysOf(route, grant), ['shop/web', 'shop/cart', 'shop/search'])
  assert.deepEqual(keysOf(onlyIngressRouteBackends({ metadata })), [])
})

const GRANTS: readonly { name: string; allows: boolean; namespace?: string; from?: object; to?: object }[] = [
  { name: 'for all Services', allows: true },
  { name: 'for this Service', allows: true, to: { name: 'db' } },
  { name: 'for another Service', allows: false, to: { name: 'web' } },
  { name: 'for Secrets', allows: false, to: { kind: 'Secret' } },
  { name: 'to another namespace', allows: false, from: { namespace: 'blog' } },
  { name: 'to another kind', allows: false, from: { kind: 'GRPCRoute' } },
  { name: 'to another group', allows: false, from: { group: 'example.com' } },
  { name: "in the route's own namespace", allows: false, namespace: 'shop' },
]

for (const { name, allows, namespace = 'bank', from, to } of GRANTS)
  test(`a ReferenceGrant ${name} ${allows ? 'allows' : 'does not allow'} the reference`, () => {
    const rules = [{ backendRefs: [{ name: 'db', namespace: 'bank' }] }]
    const route = onlyRouteBackends({ kind: 'HTTPRoute', metadata, spec: { rules } })
    const spec = {
      from: [{ group: GATEWAY_GROUP, kind: 'HTTPRoute', namespace: 'shop', ...from }],
      to: [{ group: '', kind: 'Service', ...to }],
    }
    assert.deepEqual(keysOf(route, { metadata: { namespace, name: 'grant' }, spec }), allows ? ['bank/db'] : [])
  })
