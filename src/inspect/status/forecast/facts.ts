/** What the outages depend on: first the facts about the cluster, and then those about one Service. */
import { type NodeResource, removalDelayMsOf } from '../../../api/index.ts'
import { stateOf } from '../../../control/shared/config/index.ts'
import {
  type Admitted,
  admit,
  advertisementsOf,
  type ClusterState,
  eligibleNodes,
  possibleOwners,
  sharersOf,
  type WaitReason,
  whyWaitOutPause,
} from '../../../core/announcement/index.ts'
import { type BgpAdvertisement, type Config, parseDuration } from '../../../core/config/index.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import { DEFAULT_DETECTION_MS } from '../../../protocols/heartbeat/index.ts'
import { clusterStateOf, type ExplainOptions, whyDown, whyIdle, withViews } from '../../explain/index.ts'
import { type Cluster, containerOf, isFlagOn, podsOf, settingOf } from '../../source/index.ts'
import { blockedChecks } from '../firewall.ts'
import type { Observed } from '../observed.ts'
import { type Protection, protectionsOf } from '../protections.ts'
import type { SessionRow } from '../routers.ts'
import { parsedService } from '../services.ts'
import { type Router, routersOf } from './dead-node-routes.ts'
import { type ReadyEndpoints, readyEndpointsOf } from './pods.ts'

const SERVER_LABEL = 'node-role.kubernetes.io/control-plane'

/** How soon the speakers take a silent node for dead. */
export interface Detection {
  readonly ms: number
  /** A flag sets that time for all addresses, so that none waits until a pause is ruled out. */
  readonly isForAll: boolean
  /** Why that is not known. `ms` then has the time that the flags ask for. */
  readonly unknown?: string
}

/** One load balancer Service. */
export interface ServiceFacts {
  readonly key: string
  readonly isLocal: boolean
  readonly hasAffinity: boolean
  readonly ignoresReadiness: boolean
  readonly endpoints: ReadyEndpoints
  /** The nodes that may announce it by layer 2, wherever its Pods are. */
  readonly layer2: ReadonlySet<string>
  /** Why its address would stay with the first of these nodes until a pause is ruled out. The others may take it. */
  readonly whyWaitOutPause: (nodes: readonly string[]) => WaitReason | undefined
  /** The same for BGP, each with the router that keeps its routes longest. */
  readonly bgp: ReadonlyMap<string, Router>
}

export class Facts {
  readonly observed: Observed
  readonly protections: ReadonlyMap<string, Protection>
  readonly detection: Detection
  readonly hasMemberlist: boolean
  /** False if a speaker has found a data plane on which the node agent cannot avoid dead nodes. */
  readonly hasNetfilter: boolean
  /** With `--require-majority`, one of two speakers is no majority. */
  readonly losesMajority: boolean
  /** `--endpoint-removal-delay`. */
  readonly removalDelayMs: number
  /** The nodes of the working controllers. */
  readonly controllers: readonly (string | undefined)[]
  /** The nodes that run the control plane. Undefined if nothing says where it runs. */
  readonly servers: ReadonlySet<string> | undefined
  /** Those that have a speaker, and are not excluded from load balancing. */
  readonly eligibleNodes: ReadonlySet<string>
  readonly services: ReadonlyMap<string, Cluster['services'][number]>
  readonly #state: ClusterState
  /** The one that keeps routes longest comes first. */
  readonly #routers: readonly Router[]
  /** By the names of the advertisements, which most Services have in common. */
  readonly #bgpNodes = new Map<string, ServiceFacts['bgp']>()

  constructor(observed: Observed, config: Config, sessions: readonly SessionRow[], options: ExplainOptions) {
    const { cluster, answers } = observed
    const speakers = podsOf('speaker', cluster.pods)
    const controllerState = cluster.configurationStates?.find(({ metadata }) => metadata.name === stateOf('').name)
    this.observed = observed
    this.protections = new Map(protectionsOf(observed).map(protection => [protection.name, protection]))
    this.detection = detectionOf(observed)
    this.hasMemberlist = hasMemberlist(observed)
    this.hasNetfilter = !answers?.views.some(({ learned }) =>
      ['ipvs', 'replaced'].includes(learned?.dataPlane.kind ?? ''),
    )
    this.losesMajority = speakers.length === 2 && isFlagOn(speakers[0], 'require-majority')
    this.removalDelayMs = controllerState === undefined ? 0 : removalDelayMsOf(controllerState)
    this.controllers = podsOf('controller', cluster.pods)
      .filter(pod => whyIdle(pod) === undefined)
      .map(({ spec }) => spec?.nodeName)
    this.servers = serversOf(cluster)
    this.services = new Map(cluster.services.map(service => [objectKey(service.metadata), service]))
    // Who may announce does not depend on endpoints here, and parsing those would take long.
    const state = clusterStateOf(
      { ...cluster, endpointSlices: [] },
      config,
      cluster.services.map(parsedService),
      options,
    )
    this.#state = withViews(state, answers?.views ?? [])
    this.eligibleNodes = eligibleNodes(this.#state)
    this.#routers = routersOf(observed, sessions).sort((a, b) => (a.ms > b.ms ? -1 : 1))
  }

  /** Undefined unless the Service has an address of a pool. */
  about(key: string): ServiceFacts | undefined {
    const resource = this.services.get(key)
    const admitted = resource && admit(parsedService(resource), this.#state.config)
    if (admitted === undefined || !('pool' in admitted)) return undefined
    return {
      key,
      isLocal: admitted.service.localTrafficPolicy,
      hasAffinity: admitted.service.hasAffinity === true,
      ignoresReadiness: resource?.spec?.publishNotReadyAddresses === true,
      endpoints: readyEndpointsOf(key, this.observed.cluster.endpointSlices),
      layer2: possibleOwners(admitted, this.#state),
      whyWaitOutPause: nodes =>
        whyWaitOutPause({
          services: sharersOf(admitted, this.#state).map(({ service }) => service),
          nodes,
          reportOf: node => this.#state.reports?.get(node),
        }),
      bgp: this.#bgpNodesOf(admitted),
    }
  }

  #bgpNodesOf(admitted: Admitted): ServiceFacts['bgp'] {
    const ads = advertisementsOf(admitted, this.#state.config.bgp?.advertisements ?? [])
    const names = ads.map(({ name }) => name).join()
    if (!this.#bgpNodes.has(names)) this.#bgpNodes.set(names, this.#routersByNode(ads))
    return this.#bgpNodes.get(names)!
  }

  #routersByNode(ads: readonly BgpAdvertisement[]): ServiceFacts['bgp'] {
    const routers = new Map<string, Router>()
    for (const node of this.eligibleNodes) {
      const getsRoutes = ({ name, nodes }: Router) =>
        nodes.has(node) && ads.some(ad => ad.nodes.has(node) && (ad.peers === 'all' || ad.peers.has(name)))
      const slowest = this.#routers.find(getsRoutes)
      if (slowest !== undefined) routers.set(node, slowest)
    }
    return routers
  }
}

/** The speakers know it best. If none has answered, their Pod may show it. */
function hasMemberlist({ answers, cluster }: Observed): boolean {
  if (answers?.views.length) return answers.views.every(({ speaker }) => speaker.members !== undefined)
  const [pod] = podsOf('speaker', cluster.pods)
  return containerOf(pod)?.env === undefined || Boolean(settingOf(pod!, 'ml-labels', 'METALLB_ML_LABELS'))
}

function detectionOf(observed: Observed): Detection {
  const views = observed.answers?.views ?? []
  const [pod] = podsOf('speaker', observed.cluster.pods)
  const flagNs = parseDuration((pod && settingOf(pod, 'failure-detection-time')) ?? '')
  const time = {
    ms: flagNs === undefined ? DEFAULT_DETECTION_MS : Number(flagNs) / 1e6,
    isForAll: flagNs !== undefined || isFlagOn(pod, 'fast-failover'),
  }
  if (pod === undefined) return { ...time, unknown: "the speakers' Pods were not read" }
  if (views.length === 0) return { ...time, unknown: 'no speaker could be queried' }
  const lacksHeartbeats =
    settingOf(pod, 'heartbeat-port', 'METALLB_HEARTBEAT_PORT') === '0' ||
    blockedChecks(observed).some(({ check }) => check === 'heartbeats')
  return lacksHeartbeats ? { ...time, unknown: 'speakers get no heartbeats, so memberlist decides' } : time
}

/** Not every distribution labels its servers, but the endpoints of the Service `kubernetes` are the API servers. */
function serversOf(cluster: Cluster): Set<string> | undefined {
  const endpoints = [...readyEndpointsOf('default/kubernetes', cluster.endpointSlices).values()].flat()
  const apiAddresses = endpoints.flatMap(({ addresses = [] }) => addresses)
  const isServer = ({ metadata, status }: NodeResource) =>
    metadata.labels?.[SERVER_LABEL] !== undefined ||
    status?.addresses?.some(({ address }) => apiAddresses.includes(address))
  const servers = (cluster.snapshot.nodes ?? []).filter(node => isServer(node) && whyDown(node) === undefined)
  if (servers.length === 0 && apiAddresses.length === 0) return undefined
  return new Set(servers.map(({ metadata }) => metadata.name))
}
