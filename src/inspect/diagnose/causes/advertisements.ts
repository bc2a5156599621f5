/** Finds the field by which the nearest advertisement misses a Service. */

import { formatCommunity } from '../../../core/config/index.ts'
import { selects } from '../../../core/kubernetes/labels.ts'
import { poolHas } from '../../../core/link-prefix/index.ts'
import { shortList } from '../../../core/text/words.ts'
import { parsedConfig } from '../../source/index.ts'
import type { ServiceSubject } from '../facts.ts'
import type { Details, Fault } from '../finding.ts'
import { CATCH_UP } from './advice.ts'
import { causesIn, NOT_SELECTED } from './refusal.ts'
import { missedNodes, wantedAndFound } from './selectors.ts'

/** The Service's pool, and every advertisement. */
function advertisementsFor({ cluster: { snapshot }, explained }: ServiceSubject) {
  const parsed = parsedConfig(snapshot)
  const [address] = explained?.allocation.addresses ?? []
  if (address === undefined || !('config' in parsed)) return undefined
  const { pools, l2Advertisements, bgp } = parsed.config
  const all = [
    ...l2Advertisements.map(ad => ({ ad, kind: 'L2Advertisement', objects: snapshot.l2Advertisements })),
    ...(bgp?.advertisements ?? []).map(ad => ({ ad, kind: 'BGPAdvertisement', objects: snapshot.bgpAdvertisements })),
  ].map(({ ad, kind, objects = [] }) => ({
    ad,
    name: `${kind} ${ad.name}`,
    spec: objects.find(({ metadata }) => metadata.name === ad.name)?.spec ?? {},
  }))
  return { pool: pools.find(one => poolHas(one, address))?.name ?? '', all }
}

/** `IPAddressPool lan`. */
export function poolOf(subject: ServiceSubject): string {
  const { pool } = advertisementsFor(subject) ?? {}
  return pool ? `IPAddressPool ${pool}` : 'the IPAddressPool'
}

/** The advertisements of one kind for the Service's pool: `L2Advertisement a, L2Advertisement b`. */
export function advertisementOf(kind: 'L2Advertisement' | 'BGPAdvertisement', subject: ServiceSubject): string {
  const { pool = '', all = [] } = advertisementsFor(subject) ?? {}
  const own = all.filter(({ ad, name }) => ad.pools.has(pool) && name.startsWith(kind))
  return shortList(own.map(({ name }) => name)) || `the ${kind}`
}

/** Those of the Service's pool that select it. Names of communities are replaced by their numbers. */
export function bgpAdvertisementsOf(subject: ServiceSubject): { name: string; communities: string[] }[] {
  const { pool = '', all = [] } = advertisementsFor(subject) ?? {}
  return all.flatMap(({ ad, name }) =>
    'communities' in ad && ad.pools.has(pool) && selects(ad.serviceSelectors, subject.service.metadata.labels)
      ? { name, communities: ad.communities.map(formatCommunity) }
      : [],
  )
}

/** An advertisement of the Service's pool that has node selectors, with its kind. */
export function limitedToNodes(subject: ServiceSubject): string | undefined {
  const { pool = '', all = [] } = advertisementsFor(subject) ?? {}
  return all.find(({ ad, spec }) => ad.pools.has(pool) && spec.nodeSelectors?.length)?.name
}

/** The interfaces that an L2Advertisement of the Service's pool names, with their `state` if the speaker gives it. */
export function whyNoInterface(node: string, subject: ServiceSubject, state = 'is missing or down'): Fault | undefined {
  const { pool = '', all = [] } = advertisementsFor(subject) ?? {}
  const [found] = all.flatMap(({ ad, name, spec }) =>
    ad.pools.has(pool) && 'interfaces' in spec && spec.interfaces ? { name, wanted: spec.interfaces as string[] } : [],
  )
  if (found === undefined) return undefined
  const { neighbors = [] } = subject.probes?.answers.find(answer => answer.node === node) ?? {}
  const near = neighbors.find(({ onLink }) => onLink)?.interface
  const instead =
    near === undefined || found.wanted.includes(near)
      ? 'an interface that exists, is up and is no port of a bridge or bond'
      : `${near}, which has the subnet of the address`
  return {
    cause: `spec.interfaces of ${found.name} has ${shortList(found.wanted)}, which ${state} on ${node}`,
    fix: `let spec.interfaces of ${found.name} name ${instead}`,
  }
}

/** Undefined if there is no advertisement, or none that misses by its own fields. */
export function whyNotSelected(subject: ServiceSubject): Details | undefined {
  const { service, cluster } = subject
  const { snapshot } = cluster
  const { pool = '', all = [] } = advertisementsFor(subject) ?? {}
  const ofPool = all.filter(({ ad }) => ad.pools.has(pool))
  const ofService = ofPool.find(({ ad }) => selects(ad.serviceSelectors, subject.service.metadata.labels))
  if (ofService !== undefined) {
    const { ad, name, spec } = ofService
    if (ad.nodes.size > 0 || !spec.nodeSelectors?.length) return undefined
    const missed = missedNodes(spec.nodeSelectors, cluster)
    return {
      cause: `spec.nodeSelectors of ${name} selects no node, as it ${missed.first}`,
      fix: `correct the selector: it ${missed.all}`,
      setting: `${name} spec.nodeSelectors`,
    }
  }
  if (ofPool[0] !== undefined) {
    const difference = wantedAndFound(ofPool[0].ad.serviceSelectors, [service], 'Service')
    return {
      cause: `spec.serviceSelectors of ${ofPool[0].name} ${difference}`,
      fix: 'correct the selector, or the labels of the Service',
    }
  }
  const object = (snapshot.pools ?? []).filter(({ metadata }) => metadata.name === pool)
  // One that selects no pool at all is most likely the one that was meant.
  const sorted = all.toSorted((a, b) => a.ad.pools.size - b.ad.pools.size)
  const others = sorted.map(({ name, spec: { ipAddressPools = [], ipAddressPoolSelectors = [] } }) =>
    ipAddressPoolSelectors.length > 0
      ? `spec.ipAddressPoolSelectors of ${name} ${wantedAndFound(ipAddressPoolSelectors, object, 'pool')}`
      : `spec.ipAddressPools of ${name} has ${shortList(ipAddressPools)}`,
  )
  if (others.length === 0) return undefined
  const hasSelectors = Boolean(sorted[0]!.spec.ipAddressPoolSelectors?.length)
  if (sorted[0]!.ad.pools.size === 0)
    return {
      cause: `nothing advertises pool ${pool}, and ${others[0]}`,
      fix: hasSelectors
        ? `correct that selector, or give IPAddressPool ${pool} the labels that it wants`
        : `put ${pool} into spec.ipAddressPools of ${sorted[0]!.name}`,
      setting: `${sorted[0]!.name} spec.${hasSelectors ? 'ipAddressPoolSelectors' : 'ipAddressPools'}`,
    }
  return {
    cause: `no L2Advertisement or BGPAdvertisement selects its pool ${pool}`,
    fix: `create one for pool ${pool}, or add it to one: ${shortList(others, '; ')}`,
  }
}

/** An advertisement in the cluster selects the Service and a node, and the speaker there says that none does. */
export function notInForce(subject: ServiceSubject): Details | undefined {
  const { pool = '', all = [] } = advertisementsFor(subject) ?? {}
  for (const { ad, name } of all) {
    if (!ad.pools.has(pool) || !selects(ad.serviceSelectors, subject.service.metadata.labels)) continue
    const unselected = causesIn(subject, 'communities' in ad ? 'bgp' : 'layer2').filter(({ code }) =>
      NOT_SELECTED.includes(code),
    )
    const outdated = subject.answers.views.filter(
      ({ node }) => ad.nodes.has(node) && unselected.some(one => one.node === node),
    )
    if (outdated.length === 0) continue
    const nodes = outdated.map(({ node }) => node)
    const onlyNewest = `${name} selects it only in the newest configuration`
    if (outdated.some(({ configuration }) => configuration.refused === undefined))
      return { cause: `${onlyNewest}, which is not in force on ${shortList(nodes)}`, nodes, fix: CATCH_UP }
    return {
      cause: `${onlyNewest}, which is refused on ${shortList(nodes)}`,
      nodes,
      fix: 'correct what is refused: metallbctl diagnose config',
    }
  }
  return undefined
}
