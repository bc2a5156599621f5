/** Finds the field by which the nearest advertisement misses a Service. */
import { anySelectorMatches } from '../../core/labels.ts'
import { poolHas } from '../../core/link-prefix/index.ts'
import { shortList } from '../../core/words.ts'
import { parsedConfig } from '../source/index.ts'
import type { ServiceSubject } from './facts.ts'
import { wantedAndFound } from './selectors.ts'

interface Miss {
  /** Absent if the decision's own reason says it well. */
  readonly why?: string
  readonly fix: string
}

/** Undefined if there is no advertisement, or none that misses by its own fields. */
export function whyNotSelected({ cluster: { snapshot }, service, explained }: ServiceSubject): Miss | undefined {
  const parsed = parsedConfig(snapshot)
  const [address] = explained?.allocation.addresses ?? []
  if (address === undefined || !('config' in parsed)) return undefined
  const { pools, l2Advertisements, bgp } = parsed.config
  const pool = pools.find(one => poolHas(one, address))?.name ?? ''
  const all = [
    ...l2Advertisements.map(ad => ({ ad, kind: 'L2Advertisement', objects: snapshot.l2Advertisements })),
    ...(bgp?.advertisements ?? []).map(ad => ({ ad, kind: 'BGPAdvertisement', objects: snapshot.bgpAdvertisements })),
  ].map(({ ad, kind, objects = [] }) => ({
    ad,
    name: `${kind} ${ad.name}`,
    spec: objects.find(({ metadata }) => metadata.name === ad.name)?.spec ?? {},
  }))
  const ofPool = all.filter(({ ad }) => ad.pools.has(pool))
  const { labels = {} } = service.metadata
  const ofService = ofPool.find(
    ({ ad: { serviceSelectors } }) => serviceSelectors.length === 0 || anySelectorMatches(serviceSelectors, labels),
  )
  if (ofService !== undefined) {
    const { ad, name, spec } = ofService
    if (ad.nodes.size > 0 || !spec.nodeSelectors?.length) return undefined
    const fix = `spec.nodeSelectors of ${name} ${wantedAndFound(spec.nodeSelectors, snapshot.nodes ?? [])}`
    return { why: `${name} selects no node`, fix }
  }
  if (ofPool[0] !== undefined)
    return {
      fix: `spec.serviceSelectors of ${ofPool[0].name} ${wantedAndFound(ofPool[0].ad.serviceSelectors, [service])}`,
    }
  const object = (snapshot.pools ?? []).filter(({ metadata }) => metadata.name === pool)
  // One that selects no pool at all is most likely the one that was meant.
  const sorted = all.toSorted((a, b) => a.ad.pools.size - b.ad.pools.size)
  const others = sorted.map(({ name, spec: { ipAddressPools = [], ipAddressPoolSelectors = [] } }) =>
    ipAddressPoolSelectors.length > 0
      ? `spec.ipAddressPoolSelectors of ${name} ${wantedAndFound(ipAddressPoolSelectors, object)}`
      : `spec.ipAddressPools of ${name} has ${shortList(ipAddressPools)}`,
  )
  if (others.length === 0) return undefined
  if (sorted[0]!.ad.pools.size === 0)
    return {
      why: `nothing advertises pool ${pool}, and ${others[0]}`,
      fix: `let ${sorted[0]!.name} select pool ${pool}`,
    }
  return { fix: `add pool ${pool} to an advertisement, or create one: ${shortList(others, '; ')}` }
}
