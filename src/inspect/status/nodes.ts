import { parseNode, SPEAKER_STATE_ANNOTATION } from '../../api/index.ts'
import { stateOf as configurationStateOf } from '../../control/shared/config/index.ts'
import { type AnnouncementOptions, drainReason } from '../../core/announcement/index.ts'
import { groupBy } from '../../core/collections/group-by.ts'
import { formatReason } from '../../core/reasons/reason.ts'
import { membersOf } from '../explain/index.ts'
import { areUnread, type Cluster, podsOf, speakerOptions, versionOf } from '../source/index.ts'
import { byNumber } from './order.ts'
import { type SessionRow, sessionCounts } from './routers.ts'
import { familyOfText } from './routes.ts'
import { areAnnouncersKnown, type ServiceRow } from './services.ts'

export interface NodeRow {
  readonly id: string
  readonly address: string
  /** `down`: the node or its speaker. `unknown`: the Pods cannot be read, or the speaker is stale. */
  readonly state: 'ready' | 'drained' | 'down' | 'no speaker' | 'unknown'
  /** Of its speaker. */
  readonly version?: string
  /** What its speaker has last reported, if that is isolated or held. */
  readonly speakerState?: string
  /** Why it cannot announce, or is not ready. */
  readonly problem?: string
  readonly cordoned: boolean
  /** By its label, or by a cordon if its own speaker has `--drain-cordoned`. */
  readonly drained: boolean
  /** The number of Services that it announces by each protocol. */
  readonly layer2: number
  readonly bgp: number
  /** The same in addresses: Services may share one, or have two. */
  readonly addresses: { readonly layer2: number; readonly bgp: number }
  /** Services or their statuses were not all read, so these numbers may be too low. */
  readonly areAddressesUnknown?: true
  /** The number of its BGP sessions, and of those that are established. */
  readonly sessions: number
  readonly sessionsUp: number
  /** The BGPPeers were not read, or the state of a session is not known. */
  readonly areSessionsUnknown?: true
}

/** Sorted by name. */
export function nodeRows(
  cluster: Cluster,
  services: readonly ServiceRow[],
  sessions: readonly SessionRow[],
  flags: Partial<AnnouncementOptions>,
): NodeRow[] {
  const podsByNode = groupBy(podsOf('speaker', cluster.pods), ({ spec }) => spec?.nodeName)
  const sessionsByNode = groupBy(sessions, ({ node }) => node)
  const { absent, nodes: members, stale } = membersOf(cluster)
  const [layer2, bgp] = [loadsOf(services, 'layer2'), loadsOf(services, 'bgp')]
  const annotations = new Map(cluster.configurationStates?.map(({ metadata }) => [metadata.name, metadata.annotations]))
  const areAddressesUnknown = areUnread(cluster, 'services') || !areAnnouncersKnown(cluster)
  return (cluster.snapshot.nodes ?? [])
    .map((node): NodeRow => {
      const { metadata, spec, status } = node
      const { name } = metadata
      const reason = absent.get(name)
      const missing = members?.has(name) === false ? 'no speaker runs on it' : undefined
      const own = reason?.object?.kind === 'Node' ? reason.message : reason && formatReason(reason)
      const problem = own ?? missing
      const unready = stale.has(name) ? 'unknown' : 'down'
      const pods = podsByNode.get(name)
      const drained = drainReason(parseNode(node), speakerOptions(pods, flags)) !== undefined
      const version = pods && versionOf(pods[0])
      const speakerState = annotations.get(configurationStateOf('', name).name)?.[SPEAKER_STATE_ANNOTATION]
      const ownSessions = sessionsByNode.get(name) ?? []
      const areSessionsUnknown = areUnread(cluster, 'bgppeers') || ownSessions.some(({ state }) => state === 'unknown')
      return {
        id: name,
        state: reason === undefined ? stateOf(cluster, pods !== undefined, drained) : unready,
        ...(version !== undefined && { version }),
        ...(speakerState !== undefined && problem === undefined && { speakerState }),
        address: status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? '',
        ...(problem !== undefined && { problem }),
        cordoned: spec?.unschedulable === true,
        drained,
        layer2: layer2.get(name)?.services ?? 0,
        bgp: bgp.get(name)?.services ?? 0,
        addresses: { layer2: layer2.get(name)?.addresses.size ?? 0, bgp: bgp.get(name)?.addresses.size ?? 0 },
        ...(areAddressesUnknown && { areAddressesUnknown }),
        ...sessionCounts(ownSessions),
        ...(areSessionsUnknown && { areSessionsUnknown }),
      }
    })
    .sort((a, b) => byNumber(a.id, b.id))
}

function stateOf({ pods }: Cluster, hasSpeaker: boolean, isDrained: boolean): NodeRow['state'] {
  if (pods === undefined) return 'unknown'
  if (!hasSpeaker) return 'no speaker'
  return isDrained ? 'drained' : 'ready'
}

/** What each node announces by the protocol. */
function loadsOf(services: readonly ServiceRow[], protocol: 'layer2' | 'bgp') {
  const loads = new Map<string, { services: number; addresses: Set<string> }>()
  for (const service of services)
    for (const node of service[protocol]) {
      const load = loads.get(node) ?? { services: 0, addresses: new Set() }
      load.services++
      const byFamily = protocol === 'bgp' ? service.bgpByFamily : undefined
      for (const address of service.addresses)
        if (byFamily?.[familyOfText(address)].includes(node) ?? true) load.addresses.add(address)
      loads.set(node, load)
    }
  return loads
}
