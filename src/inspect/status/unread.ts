/** What could not be read. It is never taken for fine. */
import { seeDocs } from '../../core/text/manual.ts'
import { counted } from '../../core/text/words.ts'
import { CONFIGURATION_KINDS } from '../diagnose/index.ts'
import { areUnread, unreadTexts } from '../source/index.ts'
import type { Observed, Rows } from './observed.ts'
import type { Found, PartId } from './problem-row.ts'

/** By their plural names: the kinds without which a line of the summary is not known. */
const NEEDED: Readonly<Record<PartId, readonly string[]>> = {
  controller: ['pods'],
  speakers: ['pods', 'nodes'],
  configuration: [...CONFIGURATION_KINDS, 'configurationstates'],
  pools: ['ipaddresspools', 'dhcpleases'],
  bgp: ['bgppeers', 'nodes'],
  services: ['services'],
}

export const PERMISSIONS_HINT = seeDocs('docs/reference/metallbctl.md#permissions')

/** Whether all was read that a line of the summary is made from. */
export function isKnown(part: PartId, { cluster, selection }: Observed): boolean {
  if (part === 'services' && selection?.namespace !== undefined) return !cluster.unread?.includes('services')
  if ((part === 'controller' || part === 'speakers') && cluster.pods === undefined) return false
  if (part === 'bgp' && cluster.snapshot.peers?.length === 0) return true
  // Then the use of a pool is known only from its status.
  if (part === 'pools' && areUnread(cluster, 'services') && cluster.snapshot.pools?.some(({ status }) => !status))
    return false
  return !areUnread(cluster, ...NEEDED[part])
}

export function notKnown(observed: Observed, { services, sessions }: Rows): Found[] {
  const { unreachable } = observed.cluster
  const unread = unreadTexts(observed.cluster)
  const found: Found[] = []
  const add = (problem: Omit<Found, 'status'>) => found.push({ status: 'unknown', ...problem })
  if (unreachable !== undefined)
    add({ part: 'controller', code: 'apiServerLost', summary: `this is the last known state: ${unreachable}` })
  const part = (Object.keys(NEEDED) as PartId[]).find(one => !isKnown(one, observed))
  if (part !== undefined && unread.length > 0)
    add({ part, code: 'notPermitted', summary: `you may not list ${unread.join(', ')}`, fix: PERMISSIONS_HINT })
  else if (part !== undefined) add({ part, code: 'podsUnknown', summary: 'the Pods of MetalLB are not known' })
  const unreported = sessions.filter(({ state }) => state === 'unknown')
  if (unreported.length > 0)
    add({
      part: 'bgp',
      code: 'sessionNotReported',
      summary: `neither a speaker nor a BGPSessionState reports the state of ${counted(unreported.length, 'session')}`,
      fix: observed.answers?.silent[0]?.fix ?? `metallbctl diagnose peer ${unreported[0]!.router}`,
      nodes: unreported.map(({ node }) => node),
      routers: unreported.map(({ router }) => router),
    })
  const hidden = services.filter(({ isUnknown }) => isUnknown).map(({ id }) => id)
  if (hidden.length > 0)
    add({
      part: 'services',
      code: 'announcersUnknown',
      summary:
        'without the ServiceL2Statuses and ServiceBGPStatuses it is not known whether a node announces the Service',
      fix: `metallbctl explain service ${hidden[0]}`,
      services: hidden,
    })
  return found
}
