/** Lists the assumptions of a plan, for facts that no object shows. */
import { gatewayAssumptions } from '../explain/index.ts'
import { type Cluster, nodeAssumptions, speakerNodes, unreadTexts } from '../source/index.ts'
import type { PlannedService } from './plan.ts'

/** One sentence each. Protocols that announce nothing are left out. */
export function planAssumptions(cluster: Cluster, services: readonly PlannedService[]): string[] {
  const { pods } = cluster
  const unread = unreadTexts(cluster)
  const announcements = services.flatMap(service => service.announcements)
  const layer2 = announcements.filter(one => one.protocol === 'layer2')
  const selected = layer2.some(({ interfaces }) => interfaces !== 'all')
  return [
    ...nodeAssumptions(cluster.snapshot),
    ...(unread.length > 0 ? [`what the user may not list does not matter: ${unread.join(', ')}`] : []),
    ...(announcements.length > 0 && speakerNodes(pods) === undefined ? ['a speaker runs on every node'] : []),
    ...(announcements.length > 0 ? ['kube-proxy is healthy on every node, and all speakers are of this release'] : []),
    ...(layer2.length > 0
      ? ['layer 2: speakers see one another (--require-majority), none is held down (--hold-down)']
      : []),
    ...(selected ? ['layer 2: the interfaces that advertisements select exist and can be used'] : []),
    ...(layer2.length < announcements.length ? ['BGP: the sessions with the peers are established'] : []),
    ...(layer2.length < announcements.length ? gatewayAssumptions(cluster) : []),
  ]
}
