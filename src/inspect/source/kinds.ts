/** The kinds of objects that metallbctl and the page read. A row here is all that a new kind needs. */
import * as api from '../../api/index.ts'
import { serviceCidrs } from '../../control/shared/cluster-use/index.ts'
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'
import type { KubeApi } from '../../ports/index.ts'

/**
 * `explain` stands for all commands that repeat decisions: also `diagnose`, `plan`, `drain` and `move`. `status` stands
 * for `get` and the page too.
 */
export type Reader = 'validate' | 'explain' | 'status' | 'bundle'

interface Row {
  readonly type: ResourceType
  /** The namespace: MetalLB's, that of the Service in question, kube-system, or all. */
  readonly in: 'metallb' | 'service' | 'kube-system' | 'all'
  /** Absent: all read it. A bundle has every kind. */
  readonly only?: readonly Reader[]
}

/** By the name of the list in a `Cluster`. */
const ROWS = {
  pools: { type: api.ipAddressPools, in: 'metallb' },
  l2Advertisements: { type: api.l2Advertisements, in: 'metallb' },
  bgpAdvertisements: { type: api.bgpAdvertisements, in: 'metallb' },
  peers: { type: api.bgpPeers, in: 'metallb' },
  bfdProfiles: { type: api.bfdProfiles, in: 'metallb' },
  communities: { type: api.communities, in: 'metallb' },
  nodes: { type: api.nodes, in: 'all' },
  namespaces: { type: api.namespaces, in: 'all' },
  services: { type: api.services, in: 'all' },
  serviceCidrs: { type: serviceCidrs, in: 'all' },
  secrets: { type: api.secrets, in: 'metallb', only: ['validate'] },
  configMaps: { type: api.configMaps, in: 'metallb', only: ['validate'] },
  endpointSlices: { type: api.endpointSlices, in: 'all', only: ['explain', 'status'] },
  pods: { type: api.pods, in: 'metallb' },
  configurationStates: { type: api.configurationStates, in: 'metallb' },
  l2Statuses: { type: api.serviceL2Statuses, in: 'metallb', only: ['explain', 'status'] },
  dhcpLeases: { type: api.dhcpLeases, in: 'metallb', only: ['explain', 'status'] },
  bgpStatuses: { type: api.serviceBGPStatuses, in: 'metallb', only: ['status'] },
  sessionStates: { type: api.bgpSessionStates, in: 'metallb', only: ['status'] },
  frrConfigurations: { type: api.frrConfigurations, in: 'metallb', only: ['bundle'] },
  frrNodeStates: { type: api.frrNodeStates, in: 'all', only: ['bundle'] },
  webhooks: { type: api.validatingWebhookConfigurations, in: 'all', only: ['bundle'] },
  leases: { type: api.leases, in: 'metallb', only: ['bundle'] },
  deployments: { type: api.deployments, in: 'metallb', only: ['bundle'] },
  daemonSets: { type: api.daemonSets, in: 'metallb', only: ['bundle'] },
  systemDaemonSets: { type: api.daemonSets, in: 'kube-system', only: ['bundle'] },
  events: { type: api.events, in: 'metallb', only: ['bundle'] },
  serviceEvents: { type: api.events, in: 'service', only: ['bundle'] },
} as const satisfies Record<string, Row>

interface Binding extends KubeObject {
  readonly roleRef: { readonly kind: string; readonly name: string }
  readonly subjects?: readonly { readonly kind: string; readonly name: string; readonly namespace?: string }[]
}

function builtIn<T extends KubeObject>(group: string, kind: string, namespaced: boolean): ResourceType<T> {
  return { group, version: 'v1', kind, plural: `${kind.toLowerCase()}s`, namespaced }
}

/** With the kinds that are in no snapshot: they are read only to say what is missing or broken. */
const ALL_ROWS = {
  ...ROWS,
  statefulSets: { type: api.statefulSets },
  networkPolicies: { type: api.networkPolicies },
  serviceAccounts: { type: builtIn('', 'ServiceAccount', true) },
  roles: { type: builtIn('rbac.authorization.k8s.io', 'Role', true) },
  clusterRoles: { type: builtIn('rbac.authorization.k8s.io', 'ClusterRole', false) },
  roleBindings: { type: builtIn<Binding>('rbac.authorization.k8s.io', 'RoleBinding', true) },
  clusterRoleBindings: { type: builtIn<Binding>('rbac.authorization.k8s.io', 'ClusterRoleBinding', false) },
} as const

export const ALL_TYPES: readonly ResourceType[] = Object.values(ALL_ROWS).map(({ type }) => type)

type AnyKind = keyof typeof ALL_ROWS
type ObjectOf<K extends AnyKind> = NonNullable<(typeof ALL_ROWS)[K]['type']['reads']>

export function typeOfKind<K extends AnyKind>(name: K): ResourceType<ObjectOf<K>> {
  return ALL_ROWS[name].type as ResourceType<ObjectOf<K>>
}

/** For a reader that needs one kind, later or elsewhere than its snapshot. @throws KubeError */
export function listKind<K extends AnyKind>(
  kube: Pick<KubeApi, 'list'>,
  name: K,
  where?: Parameters<KubeApi['list']>[1],
) {
  return kube.list(typeOfKind(name), where)
}

export type KindName = keyof typeof ROWS

/** The objects of each kind. A list is absent if it is not known. */
export type Lists = { readonly [K in KindName]?: readonly NonNullable<(typeof ROWS)[K]['type']['reads']>[] }

/** Where to read. */
export interface Scope {
  /** The namespace of MetalLB. */
  readonly namespace: string
  /** The namespace of the Service in question. If a kind may not be listed in all namespaces, this one is read. */
  readonly own?: string
  /** Kinds that are not needed this time. */
  readonly without?: readonly KindName[]
}

export interface Kind {
  readonly name: KindName
  readonly type: ResourceType
  /** Absent: the whole cluster. */
  readonly namespace?: string
}

export function kindsFor(reader: Reader, { namespace, own, without = [] }: Scope): Kind[] {
  const namespaces = { metallb: namespace, service: own ?? namespace, 'kube-system': 'kube-system', all: undefined }
  const isRead = ({ only }: Row) => reader === 'bundle' || (only?.includes(reader) ?? true)
  // Another row has these objects already.
  const repeats = (row: Row) => row.in !== 'metallb' && namespaces[row.in] === namespace
  return Object.entries<Row>(ROWS)
    .filter(([name, row]) => isRead(row) && !repeats(row) && !without.includes(name as KindName))
    .map(([name, row]) => ({ name: name as KindName, type: row.type, namespace: namespaces[row.in] }))
}

export function isClusterScoped(kind: string | undefined): boolean {
  return ALL_TYPES.some(type => type.kind === kind && !type.namespaced)
}
