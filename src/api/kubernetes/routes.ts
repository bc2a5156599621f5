/**
 * Ingress, the Gateway API's routes and ReferenceGrant, and Traefik's IngressRoute: the fields that say which Services
 * get the requests.
 */
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'

export const GATEWAY_GROUP = 'gateway.networking.k8s.io'

interface IngressBackend {
  service?: { name: string }
}

export interface NetworkingIngressResource extends KubeObject {
  spec?: { defaultBackend?: IngressBackend; rules?: { http?: { paths?: { backend?: IngressBackend }[] } }[] }
}

/** An HTTPRoute or a GRPCRoute. */
export interface RouteResource extends KubeObject {
  spec?: { rules?: { backendRefs?: { group?: string; kind?: string; namespace?: string; name: string }[] }[] }
}

/** Allows objects of other namespaces to refer to objects of its own. */
export interface ReferenceGrantResource extends KubeObject {
  spec?: {
    from?: { group: string; kind: string; namespace: string }[]
    /** An entry without a name is for all objects of the kind. */
    to?: { group: string; kind: string; name?: string }[]
  }
}

export interface IngressRouteResource extends KubeObject {
  /** The `kind` of a back end is Service, which is the default, or TraefikService. */
  spec?: { routes?: { services?: { kind?: string; namespace?: string; name: string }[] }[] }
}

export const ingresses: ResourceType<NetworkingIngressResource> = {
  group: 'networking.k8s.io',
  version: 'v1',
  kind: 'Ingress',
  plural: 'ingresses',
  namespaced: true,
}

export const httpRoutes: ResourceType<RouteResource> = {
  group: GATEWAY_GROUP,
  version: 'v1',
  kind: 'HTTPRoute',
  plural: 'httproutes',
  namespaced: true,
}

export const grpcRoutes: ResourceType<RouteResource> = { ...httpRoutes, kind: 'GRPCRoute', plural: 'grpcroutes' }

export const referenceGrants: ResourceType<ReferenceGrantResource> = {
  group: GATEWAY_GROUP,
  version: 'v1beta1',
  kind: 'ReferenceGrant',
  plural: 'referencegrants',
  namespaced: true,
}

export const ingressRoutes: ResourceType<IngressRouteResource> = {
  group: 'traefik.io',
  version: 'v1alpha1',
  kind: 'IngressRoute',
  plural: 'ingressroutes',
  namespaced: true,
}
