/** The caches that the configuration comes from, and which of their changes matter. */
import {
  type BFDProfileResource,
  BGP_EXTRAS,
  type BGPAdvertisementResource,
  type BGPPeerResource,
  type CommunityResource,
  type ConfigMapResource,
  type ConfigSnapshot,
  type IPAddressPoolResource,
  type L2AdvertisementResource,
  type NamespaceResource,
  type NodeResource,
  type SecretResource,
} from '../../../api/index.ts'
import { selectedKeys } from '../../../core/kubernetes/labels.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import type { Change, Informer } from '../../../ports/index.ts'

/** The controller has pools, communities and namespaces. The speaker has all of them. */
export interface ConfigSources {
  readonly pools: Informer<IPAddressPoolResource>
  readonly communities: Informer<CommunityResource>
  readonly namespaces: Informer<NamespaceResource>
  readonly l2Advertisements?: Informer<L2AdvertisementResource>
  readonly nodes?: Informer<NodeResource>
  readonly peers?: Informer<BGPPeerResource>
  readonly bgpAdvertisements?: Informer<BGPAdvertisementResource>
  readonly bfdProfiles?: Informer<BFDProfileResource>
  readonly secrets?: Informer<SecretResource>
  readonly configMaps?: Informer<ConfigMapResource>
}

type Matters = (before: KubeObject, after: KubeObject) => boolean

const always: Matters = () => true
const labels: Matters = (before, after) => textOf(before.metadata.labels) !== textOf(after.metadata.labels)
/** Ignores the status, which the controller writes with each assigned address. */
const spec: Matters = (before, after) =>
  after.metadata.generation === undefined || before.metadata.generation !== after.metadata.generation
/** Our options are annotations (docs/guide/pools.md, bgp.md), which do not change the generation. */
const options: Matters = (before, after) => optionsOf(before) !== optionsOf(after)
/** The only part of a status that is configuration. */
const linkPrefix: Matters = (before, after) => linkPrefixOf(before) !== linkPrefixOf(after)
const specOrLabels: Matters = (before, after) => spec(before, after) || labels(before, after)

const extras: Matters = (_, { metadata }) => metadata.name === BGP_EXTRAS

const UPDATES: Readonly<Record<keyof ConfigSources, Matters>> = {
  pools: (before, after) => specOrLabels(before, after) || options(before, after) || linkPrefix(before, after),
  communities: always,
  namespaces: labels,
  l2Advertisements: specOrLabels,
  nodes: labels,
  peers: (before, after) => specOrLabels(before, after) || options(before, after),
  bgpAdvertisements: (before, after) => specOrLabels(before, after) || options(before, after),
  bfdProfiles: specOrLabels,
  secrets: always,
  configMaps: extras,
}

export function sourcesOf(sources: ConfigSources): [keyof ConfigSources, Informer<KubeObject>][] {
  return Object.entries(sources).filter(([, source]) => source !== undefined) as [
    keyof ConfigSources,
    Informer<KubeObject>,
  ][]
}

/** Whether the change may lead to another configuration. Labels of pools matter if advertisements select by them. */
export function changeMatters(
  sources: ConfigSources,
  source: keyof ConfigSources,
  change: Change<KubeObject>,
  node?: string,
): boolean {
  if (change.kind !== 'updated') return true
  const { before, object } = change
  if (source === 'pools' && sources.l2Advertisements === undefined)
    return spec(before, object) || options(before, object) || linkPrefix(before, object)
  // On the speaker's own node, the overrides of a peer select by labels too.
  if (source === 'nodes' && object.metadata.name !== node)
    return nodeLabelsInUse(sources).some(key => before.metadata.labels?.[key] !== object.metadata.labels?.[key])
  return UPDATES[source](before, object)
}

function nodeLabelsInUse({ l2Advertisements, bgpAdvertisements, peers }: ConfigSources): string[] {
  const layer2 = l2Advertisements?.list() ?? []
  const all = [...layer2, ...(bgpAdvertisements?.list() ?? []), ...(peers?.list() ?? [])]
  const preferred = layer2.flatMap(({ spec }) => spec?.preferredNodeSelectors ?? [])
  return selectedKeys([
    ...all.flatMap(({ spec }) => spec?.nodeSelectors ?? []),
    ...preferred.flatMap(({ preference }) => preference ?? []),
  ])
}

/** The objects in the caches. Of namespaced kinds, only those in the MetalLB namespace. */
export function snapshotOf(sources: ConfigSources, namespace: string): ConfigSnapshot {
  const lists = sourcesOf(sources).map(([source, informer]) => [
    source,
    informer.list().filter(({ metadata }) => metadata.namespace === undefined || metadata.namespace === namespace),
  ])
  return Object.fromEntries(lists)
}

function optionsOf({ metadata: { annotations = {} } }: KubeObject): string {
  return textOf(Object.fromEntries(Object.entries(annotations).filter(([name]) => name.startsWith('metallb.io/'))))
}

function linkPrefixOf(pool: KubeObject): string | undefined {
  return JSON.stringify((pool as IPAddressPoolResource).status?.linkPrefix)
}

function textOf(labels: Readonly<Record<string, string>> = {}): string {
  return JSON.stringify(Object.entries(labels).sort(([a], [b]) => (a < b ? -1 : 1)))
}
