/** Which processes of MetalLB run, and what they complain about. */
import { differences, generationsOf } from '../../../control/shared/config/index.ts'
import type { ConfigStatus } from '../../../speaker-api/index.ts'
import { membersOf, runningUnready } from '../../explain/index.ts'
import { type Cluster, podsOf } from '../../source/index.ts'
import type { LoggedError } from '../evidence.ts'
import { type ClusterEvidence, errorsLoggedBy, namespaceOf, type ServiceFacts, unreadAmong } from '../facts.ts'

/** Nodes whose speaker runs, ready or not. */
export function runningOn({ cluster, answers: { views } }: ServiceFacts): string[] {
  const { absent } = membersOf(cluster)
  const unready = runningUnready(cluster, views)
  const placed = new Set(podsOf('speaker', cluster.pods).flatMap(({ spec }) => spec?.nodeName || []))
  return [...placed].filter(node => !absent.has(node) || unready.includes(node))
}

export function controllerComplaints({ cluster, clues }: ClusterEvidence): LoggedError[] {
  return podsOf('controller', cluster.pods).flatMap(({ metadata }) => errorsLoggedBy(metadata.name, clues))
}

/** The kinds that make up the configuration, by their plural names. */
export const CONFIGURATION_KINDS = [
  'ipaddresspools',
  'l2advertisements',
  'bgpadvertisements',
  'bgppeers',
  'bfdprofiles',
  'communities',
]

/** A speaker that has lost the API server does not know what it misses, so its objects are compared here. */
export function missedBy({ differs, generations }: ConfigStatus, cluster: Cluster): readonly string[] {
  if (generations === undefined || unreadAmong(cluster, CONFIGURATION_KINDS).length > 0) return differs
  const { pools, l2Advertisements, bgpAdvertisements, peers, bfdProfiles, communities } = cluster.snapshot
  const now = generationsOf({ pools, l2Advertisements, bgpAdvertisements, peers, bfdProfiles, communities })
  return differences(new Map(Object.entries(generations)), now)
}

export function listPods(cluster: Cluster): string {
  return `kubectl -n ${namespaceOf(cluster)} get pods -o wide, and read the logs of the speakers`
}
