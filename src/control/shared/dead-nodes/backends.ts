/** Decides which Services are the back ends of Ingresses, of the Gateway API's routes and of IngressRoutes. */
import {
  GATEWAY_GROUP,
  type IngressRouteResource,
  type NetworkingIngressResource,
  type ReferenceGrantResource,
  type RouteResource,
} from '../../../api/index.ts'
import { type KubeObject, type ObjectRef, objectKey } from '../../../core/kubernetes/object.ts'
import type { Informer } from '../../../ports/index.ts'

/** What the cache keeps of an Ingress, an HTTPRoute, a GRPCRoute or an IngressRoute. */
export interface CachedRoute extends KubeObject {
  readonly backends?: readonly ObjectRef[]
}

export interface BackendCaches {
  readonly routes: readonly Informer<CachedRoute>[]
  readonly grants: Informer<ReferenceGrantResource>
}

export function onlyIngressBackends(ingress: NetworkingIngressResource): CachedRoute {
  const { defaultBackend, rules = [] } = ingress.spec ?? {}
  const paths = rules.flatMap(({ http }) => http?.paths ?? [])
  const backends = [defaultBackend, ...paths.map(({ backend }) => backend)]
  const services = backends.flatMap(backend => backend?.service ?? [])
  return cachedRoute(ingress, services)
}

export function onlyRouteBackends(route: RouteResource): CachedRoute {
  const backends = (route.spec?.rules ?? []).flatMap(({ backendRefs }) => backendRefs ?? [])
  return cachedRoute(route, backends.filter(isService))
}

export function onlyIngressRouteBackends(route: IngressRouteResource): CachedRoute {
  const backends = (route.spec?.routes ?? []).flatMap(({ services }) => services ?? [])
  return cachedRoute(route, backends.filter(isService))
}

function cachedRoute({ kind, metadata }: KubeObject, services: readonly ObjectRef[]): CachedRoute {
  const { name, namespace, uid, resourceVersion } = metadata
  return {
    kind,
    metadata: { name, namespace, uid, resourceVersion },
    backends: services.map(service => ({ namespace: service.namespace || namespace, name: service.name })),
  }
}

/** The keys of the Services that a route names, in its own namespace or with a ReferenceGrant. */
export function backendKeys(caches: BackendCaches): Set<string> {
  const routes = caches.routes.flatMap(cache => cache.list())
  const grants = caches.grants.list()
  const keys = new Set<string>()
  for (const route of routes)
    for (const service of route.backends ?? []) {
      const isLocal = service.namespace === route.metadata.namespace
      if (isLocal || grants.some(grant => allows(grant, route, service))) keys.add(objectKey(service))
    }
  return keys
}

function allows({ metadata, spec }: ReferenceGrantResource, route: CachedRoute, service: ObjectRef): boolean {
  if (metadata.namespace !== service.namespace) return false
  const { from = [], to = [] } = spec ?? {}
  const namesRoute = from.some(
    ({ group, kind, namespace }) =>
      group === GATEWAY_GROUP && kind === route.kind && namespace === route.metadata.namespace,
  )
  return namesRoute && to.filter(isService).some(({ name }) => name === undefined || name === service.name)
}

function isService({ group = '', kind = 'Service' }: { group?: string; kind?: string }): boolean {
  return group === '' && kind === 'Service'
}
