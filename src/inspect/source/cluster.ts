/** A snapshot with a typed list for each kind: what decisions are made from. */
import {
  type ConfigSnapshot,
  type DeploymentResource,
  DHCP_INTERFACE_ANNOTATION,
  hostAddressesOf,
  type LeaseResource,
  LISTS,
  type PodResource,
} from '../../api/index.ts'
import { hostRanges, usedRanges } from '../../control/shared/cluster-use/index.ts'
import { isSpeakerState, nodeOfState } from '../../control/shared/config/index.ts'
import type { UsedRange } from '../../core/allocator/index.ts'
import type { Address } from '../../core/ip/index.ts'
import { labelValue } from '../../core/kubernetes/labels.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import type { KubeApi } from '../../ports/index.ts'
import { type KindName, kindsFor, type Lists, type Reader, type Scope } from './kinds.ts'
import { type Misplaced, misplacedIn, misplacedPools } from './misplaced.ts'
import { demand, listSnapshot, type Snapshot, snapshotOf } from './snapshot.ts'

/** What no list of objects shows. Each is absent if there is no sign of it. */
export interface Health {
  /** The controller's Lease, if its holder no longer renews it. */
  readonly abandonedLease?: LeaseResource
  /** The same, if the controller gives other signs of life and has renewed it not long ago. */
  readonly lateLease?: LeaseResource
  /** The same, if the controller that runs now works without a Lease. */
  readonly leftoverLease?: LeaseResource
  /** Other namespaces with speakers that handle the same Services. */
  readonly otherInstallations?: readonly string[]
  /** Why the API server cannot call MetalLB's webhook, so that no configuration can be changed. */
  readonly webhookTrouble?: string
  /** The ValidatingWebhookConfigurations of a former release. They are looked for only with `webhookTrouble`. */
  readonly leftoverWebhooks?: readonly string[]
}

/** The parts of an installation whose loss no Pod shows at once. A field is absent if it could not be read. */
export interface InstalledParts {
  readonly hasWebhookConfiguration?: boolean
  /** Those of the node agent. */
  readonly agentDaemonSets?: readonly DeploymentResource[]
  /** The ServiceAccounts that Pods of MetalLB have, and that do not exist. */
  readonly missingAccounts?: readonly string[]
  readonly lackingRoles?: readonly LackingRole[]
}

export interface LackingRole {
  readonly kind: 'Role' | 'ClusterRole'
  /** Only the telling part of the name, unless the fault is `no role`. */
  readonly name: string
  /** The name of the ServiceAccount. */
  readonly account: string
  /** Such as `list services`. */
  readonly denied: string
  /** Absent if roles and bindings do not show it, or the user may not read them. */
  readonly fault?: 'no binding' | 'no role'
}

/** These lists are empty if they are not known. */
type Always = Required<Pick<Lists, 'services' | 'endpointSlices' | 'l2Statuses'>>

export interface Cluster extends Omit<Lists, keyof ConfigSnapshot | keyof Always>, Always, Health {
  /** The lists that the configuration is parsed from. */
  readonly snapshot: ConfigSnapshot
  /** Only for the status of a running cluster. */
  readonly parts?: InstalledParts
  /** Pods that the Service in question selects. Absent if unknown, or if it has no selector. */
  readonly backends?: readonly PodResource[]
  /** Kinds that the user may not list, by their plural names. */
  readonly unread?: readonly string[]
  /** Kinds that the user may list in one namespace only, by their plural names. */
  readonly partlyRead?: readonly string[]
  /** Kinds that the API server does not know, by their plural names. */
  readonly missing?: readonly string[]
  /** MetalLB's objects in other namespaces. In a running cluster only pools count, and only if it has none. */
  readonly misplaced?: Misplaced
  /** Why the API server does not answer. The lists are then those that it gave last. */
  readonly unreachable?: string
}

export function isConfiguration({ type }: Snapshot[number]): boolean {
  return Object.hasOwn(LISTS, type.kind)
}

/** Otherwise it does not matter whether the DHCPLeases are known. */
function usesDhcp(snapshot: Snapshot): boolean {
  const pools = snapshot.find(({ name }) => name === 'pools')?.value ?? []
  return pools.some(({ metadata }) => metadata.annotations?.[DHCP_INTERFACE_ANNOTATION] !== undefined)
}

export function clusterIn(snapshot: Snapshot): Cluster {
  const listsOf = (kinds: Snapshot): Lists => Object.fromEntries(kinds.map(({ name, value }) => [name, value]))
  const {
    services = [],
    endpointSlices = [],
    l2Statuses = [],
    ...others
  } = listsOf(snapshot.filter(kind => !isConfiguration(kind)))
  const pluralsOf = (matches: (kind: Snapshot[number]) => boolean) =>
    snapshot
      .filter(kind => matches(kind) && (kind.name !== 'dhcpLeases' || usesDhcp(snapshot)))
      .map(({ type }) => type.plural)
      .sort()
  return {
    ...others,
    snapshot: listsOf(snapshot.filter(isConfiguration)),
    services,
    endpointSlices,
    l2Statuses,
    unread: pluralsOf(({ state, value }) => state === 'denied' && value === undefined),
    partlyRead: pluralsOf(({ state, value }) => state === 'denied' && value !== undefined),
    missing: pluralsOf(({ state }) => state === 'missing'),
    unreachable: snapshot.find(({ state }) => state === 'unreachable')?.error?.message,
  }
}

/** Whether the user may not list one of the kinds, or only in one namespace. They are given by their plural names. */
export function areUnread({ unread = [], partlyRead = [] }: Cluster, ...kinds: string[]): boolean {
  return kinds.some(kind => unread.includes(kind) || partlyRead.includes(kind))
}

/** What the user may not list, as messages name it. `kinds` limits that to some plural names. */
export function unreadTexts(
  { unread = [], partlyRead = [] }: Pick<Cluster, 'unread' | 'partlyRead'>,
  kinds?: readonly string[],
): string[] {
  const matters = (kind: string) => kinds?.includes(kind) ?? true
  return [...unread.filter(matters), ...partlyRead.filter(matters).map(partlyReadText)].sort()
}

/** Bundles store this text, so it cannot change. */
export function partlyReadText(kind: string): string {
  return `${kind} of other namespaces`
}

/** The cluster that files describe. `namespace` is that of MetalLB. */
export function clusterOf(objects: readonly KubeObject[], namespace: string): Cluster {
  return { ...savedCluster(snapshotOf(objects, 'bundle', namespace)), ...misplacedIn(objects, namespace) }
}

/** Files without Pods do not say that none runs, nor files without DHCPLeases that no address is leased. */
export function savedCluster(snapshot: Snapshot): Cluster {
  const mayBeLeftOut: readonly KindName[] = usesDhcp(snapshot) ? ['pods', 'dhcpLeases'] : ['pods']
  return clusterIn(snapshot.filter(({ name, value }) => !mayBeLeftOut.includes(name) || value?.length !== 0))
}

/** The list of objects that the cluster was made from. */
export function objectsOf(cluster: Cluster, namespace: string): KubeObject[] {
  const lists: Lists = { ...cluster, ...cluster.snapshot }
  const read = kindsFor('bundle', { namespace }).flatMap(({ name }): readonly KubeObject[] => lists[name] ?? [])
  return [...read, ...(cluster.misplaced?.objects ?? [])]
}

/** The addresses on the LAN interfaces of nodes, as their speakers report. */
export function interfaceAddresses({
  configurationStates = [],
  snapshot: { nodes = [] },
}: Cluster): { node: string; address: Address }[] {
  // A label has only the beginning of a long name.
  const names = new Map(nodes.map(({ metadata: { name } }) => [labelValue(name), name]))
  return configurationStates.filter(isSpeakerState).flatMap(state => {
    const node = names.get(nodeOfState(state)) ?? nodeOfState(state)
    return hostAddressesOf(state).addresses.map(address => ({ node, address }))
  })
}

/** The addresses of nodes, their gateways, pods and cluster IPs. Services get them only on request. */
export function addressesInUse(
  { snapshot: { nodes }, serviceCidrs, services, configurationStates }: Cluster,
  lbClass?: string,
): UsedRange[] {
  return usedRanges({ nodes, serviceCidrs, services, hosts: hostRanges(configurationStates), lbClass })
}

/** What decisions are made from. `needed`: kinds that it is an error not to read. @throws KubeError */
export async function listCluster(
  kube: Pick<KubeApi, 'list'>,
  scope: Scope,
  needed?: readonly KindName[],
  reader: Reader = 'explain',
): Promise<Cluster> {
  const cluster = clusterIn(demand(await listSnapshot(kube, reader, scope), needed))
  return cluster.snapshot.pools?.length === 0
    ? { ...cluster, ...(await misplacedPools(kube, scope.namespace)) }
    : cluster
}
