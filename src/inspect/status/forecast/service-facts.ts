/** Finds the facts about each Service, with the decisions that the daemons and `plan` use. */
import { parseService, type ServiceResource } from '../../../api/index.ts'
import { predict } from '../../../control/shared/prediction/index.ts'
import {
  type Admitted,
  admit,
  advertisementsOf,
  type ClusterState,
  eligibleNodes,
  needsCommonNode,
  possibleOwners,
  sharersOf,
} from '../../../core/announcement/index.ts'
import type { BgpAdvertisement } from '../../../core/config/index.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import type { Service } from '../../../core/kubernetes/service.ts'
import { leaseGrants } from '../../source/index.ts'
import type { Observed } from '../observed.ts'
import { parsedService } from '../services.ts'
import type { Router } from './dead-node-routes.ts'
import type { ServiceFacts } from './facts.ts'
import { unknownServiceFields } from './fields.ts'
import { type ReadyEndpoints, readyEndpointsOf } from './pods.ts'
import { removedPods } from './removal.ts'

export class Services {
  readonly observed: Observed
  readonly resources: ReadonlyMap<string, ServiceResource>
  readonly #state: ClusterState
  readonly #routers: readonly Router[]
  /** By the names of the advertisements, which most Services have in common. */
  readonly #bgpNodes = new Map<string, ServiceFacts['bgp']>()

  constructor(observed: Observed, state: ClusterState, routers: readonly Router[]) {
    this.observed = observed
    this.resources = new Map(observed.cluster.services.map(service => [objectKey(service.metadata), service]))
    this.#state = state
    this.#routers = routers
  }

  /** Undefined unless the Service has an address of a pool. */
  about(key: string, announcers: ServiceFacts['announcers'] = { layer2: [], bgp: [] }): ServiceFacts | undefined {
    const resource = this.resources.get(key)!
    const admitted = admit(parsedService(resource), this.#state.config)
    if (!('pool' in admitted)) return undefined
    const endpoints = readyEndpointsOf(key, this.observed.cluster.endpointSlices)
    const sharers = sharersOf(admitted, this.#state)
    return {
      resource,
      isLocal: admitted.service.localTrafficPolicy,
      ignoresReadiness: resource.spec?.publishNotReadyAddresses === true,
      unknowns: unknownsOf(resource, endpoints, sharers),
      endpoints,
      pod: this.observed.solePods?.get(key),
      announcers,
      layer2: possibleOwners(admitted, this.#state),
      bgp: this.#bgpNodesOf(admitted),
      sharers: sharers.map(({ service }) => service),
      removedPods: node => removedPods(node, this),
      allowsEdit: edited => this.#allowsEdit(parseService(edited), sharers),
    }
  }

  /** An edit can take an address only from the Services that have it, so the others are left out of the plan. */
  #allowsEdit(edited: Service, sharers: readonly Admitted[]): boolean {
    const { config, options } = this.#state
    const afterEdit = sharers.map(one => (one.service.key === edited.key ? { ...one, service: edited } : one))
    const before = sharers.map(({ service }) => service)
    const after = afterEdit.map(({ service }) => service)
    const pools = new Set(sharers.map(({ pool }) => pool.name))
    const ownPools = config.pools.filter(({ name }) => pools.has(name))
    const { services } = predict(ownPools, [], after, options.lbClass, leaseGrants(this.observed.cluster), before)
    const addressesOf = ({ ingress }: Service) => ingress.map(({ text }) => text).join()
    const keepsAll = services.every((service, index) => addressesOf(service) === addressesOf(before[index]!))
    return keepsAll && !needsCommonNode(afterEdit)
  }

  #bgpNodesOf(admitted: Admitted): ServiceFacts['bgp'] {
    const ads = advertisementsOf(admitted, this.#state.config.bgp?.advertisements ?? [])
    const names = ads.map(({ name }) => name).join()
    if (!this.#bgpNodes.has(names)) this.#bgpNodes.set(names, this.#routersByNode(ads))
    return this.#bgpNodes.get(names)!
  }

  #routersByNode(ads: readonly BgpAdvertisement[]): ServiceFacts['bgp'] {
    const byNode = new Map<string, Router[]>()
    for (const node of eligibleNodes(this.#state)) {
      const getsRoutes = ({ name, nodes }: Router) =>
        nodes.has(node) && ads.some(ad => ad.nodes.has(node) && (ad.peers === 'all' || ad.peers.has(name)))
      const routers = this.#routers.filter(getsRoutes)
      if (routers.length > 0) byNode.set(node, routers)
    }
    return byNode
  }
}

function unknownsOf(resource: ServiceResource, endpoints: ReadyEndpoints, sharers: readonly Admitted[]): string[] {
  const unknowns = unknownServiceFields(resource).map(field => `the effect of ${field}`)
  const areOfPods = [...endpoints].every(([node, onNode]) => node && onNode.every(({ targetRef }) => targetRef))
  if (Object.keys(resource.spec?.selector ?? {}).length === 0)
    unknowns.push('whether anything removes a dead endpoint, because it has no selector')
  else if (!areOfPods) unknowns.push('whether anything removes a dead endpoint that is not a Pod')
  if (needsCommonNode(sharers)) unknowns.push('whether another node can serve all Services on its address')
  return unknowns
}
