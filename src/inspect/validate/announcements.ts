/** Warns about the announcements of Services. Only settings count, and not which Pods or nodes work at the moment. */
import { parseNode } from '../../api/index.ts'
import { admit, type ClusterState, Layer2Planner } from '../../core/announcement/index.ts'
import { groupBy } from '../../core/collections/group-by.ts'
import type { Config, Finding } from '../../core/config/index.ts'
import { Winners } from '../../core/election/index.ts'
import { formatAddress } from '../../core/ip/index.ts'
import { type Endpoint, handlesClass, type Service } from '../../core/kubernetes/service.ts'
import { formatReason, type Reason, wordingOf } from '../../core/reasons/reason.ts'
import { clusterStateOf } from '../explain/index.ts'
import { hasAdvertisement, planAnnouncements, type ServiceAnnouncements } from '../plan/index.ts'
import type { Cluster } from '../source/index.ts'

const ZEROS = new Uint8Array(32)
/** It does not matter here which node wins an election. */
const ANY_HASH = () => ZEROS
/** One of each family. The addresses are those for documentation, and are never shown. */
const ENDPOINTS: readonly Endpoint[] = [
  { addresses: ['192.0.2.1'], canServe: true },
  { addresses: ['2001:db8::1'], canServe: true },
]

/**
 * By the key of a Service. `given` have the addresses that they would get. `isComplete`: all advertisements, peers and
 * labels are known.
 */
export function announcementFindings(
  cluster: Cluster,
  config: Config,
  given: readonly Service[],
  { lbClass, isComplete }: { readonly lbClass: string; readonly isComplete: boolean },
): Map<string, Finding[]> {
  // With an endpoint on every node, the policy Local lets the same nodes announce.
  const services = given.map(service => ({ ...service, localTrafficPolicy: false }))
  const known = healthy(clusterStateOf(cluster, config, services, { hash: ANY_HASH, lbClass }))
  const state = known.nodes.size > 0 ? known : withAssumedNodes(known)
  const planner = new Layer2Planner(state)
  const winners = new Winners(ANY_HASH)
  const findingsOf = (service: Service): Finding[] => {
    const planned = planAnnouncements(service, state, planner, winners)
    const mistakes = planned.mistakes.filter(({ code }) => state === known || code !== 'preferredNodeMissing')
    return [...(isComplete ? unannounced(service, planned, config) : []), ...mistakes.map(findingOf)]
  }
  const ours = services.filter(service => service.type === 'LoadBalancer' && handlesClass(service, lbClass))
  return new Map(ours.map(service => [service.key, findingsOf(service)]))
}

function healthy(state: ClusterState): ClusterState {
  const nodes = new Map([...state.nodes].map(([name, node]) => [name, { ...node, networkUnavailable: false }]))
  return { ...state, nodes, members: undefined, endpointsOf: () => ENDPOINTS }
}

/**
 * Files without Nodes get such nodes that no selector is at fault. Each BGPAdvertisement has one of its own, because
 * those for different nodes may conflict on one.
 */
function withAssumedNodes(state: ClusterState): ClusterState {
  const { l2Advertisements, bgp } = state.config
  const advertisements = (bgp?.advertisements ?? []).map(ad => ({ ...ad, nodes: new Set([`(of ${ad.name})`]) }))
  const names = new Set(['(any)', ...advertisements.flatMap(({ nodes }) => [...nodes])])
  const config: Config = {
    ...state.config,
    l2Advertisements: l2Advertisements.map(ad => ({ ...ad, nodes: names })),
    bgp: bgp && { ...bgp, advertisements, peers: bgp.peers.map(peer => ({ ...peer, nodeSelectors: [] })) },
  }
  return { ...state, config, nodes: new Map([...names].map(name => [name, parseNode({ metadata: { name } })])) }
}

function unannounced(service: Service, { announcements, reasons }: ServiceAnnouncements, config: Config): Finding[] {
  const admission = admit(service, config)
  if (!('pool' in admission)) return []
  // A pool without any advertisement has a warning of its own.
  if (!hasAdvertisement(admission, [...config.l2Advertisements, ...(config.bgp?.advertisements ?? [])])) return []
  const silent = admission.addresses.map(formatAddress).filter(text => !announcements.some(one => one.address === text))
  if (silent.length === 0) return []
  const message = [`no node would announce ${silent.join(', ')}`, causesAmong(reasons)].filter(Boolean).join(': ')
  return [{ path: 'metadata.name', message }]
}

/** Most nodes have the same reason, so the first of each code is enough. `notOwner` mostly introduces another one. */
function causesAmong(reasons: readonly Reason[]): string {
  const precise = reasons.filter(({ code }) => code !== 'notOwner')
  const byCode = groupBy(precise.length > 0 ? precise : reasons, ({ code }) => code)
  return [...byCode.values()].map(([first]) => formatReason(first)).join('; ')
}

function findingOf(reason: Reason): Finding {
  const { statement, fix } = wordingOf(reason)
  return { path: reason.field ?? 'metadata.annotations', message: statement, hint: fix }
}
