/** Finds pools that no advertisement selects, CIDRs that do not start at the written address, and routers in pools. */
import type { Problem } from '../../core/config/index.ts'
import {
  formatAddress,
  formatPrefix,
  parseAddress,
  parseAddressEntry,
  parsePrefix,
  prefixRange,
  type Range,
  rangeContains,
} from '../../core/ip/index.ts'
import { LAST_HOST_PART } from '../../core/link-prefix/index.ts'
import type { IPAddressPoolResource } from '../ip-address-pool.ts'
import { selectedPools } from '../parse/advertisement-selectors.ts'
import { PREFIX_FROM_INTERFACE } from '../parse/link-prefix.ts'
import { reportOn } from '../parse/objects.ts'
import type { Known } from './known.ts'

export function lintPools({ pools, names, allAdvertisements, ...known }: Known): Problem[] {
  const problems: Problem[] = []
  const specs = [...known.l2Advertisements, ...known.bgpAdvertisements].map(({ spec = {} }) => spec)
  const announced = new Set(
    specs.flatMap(spec => [
      ...selectedPools(spec.ipAddressPools ?? [], spec.ipAddressPoolSelectors ?? [], spec, names.pools),
    ]),
  )
  for (const pool of pools) {
    const report = reportOn('IPAddressPool', pool, problem => void problems.push(problem))
    for (const [index, text] of (pool.spec?.addresses ?? []).entries()) {
      const start = startElsewhere(text)
      if (start) report.warning({ path: `spec.addresses[${index}]`, ...start })
      for (const router of routersIn(text, known.peers)) report.warning({ path: `spec.addresses[${index}]`, ...router })
      if (isHostPart(text) && pool.metadata.annotations?.[PREFIX_FROM_INTERFACE] === undefined)
        report.warning({
          path: `spec.addresses[${index}]`,
          message: `${text} has no prefix: nobody can reach these addresses`,
          hint: `write the prefix, or take it from a link with the annotation ${PREFIX_FROM_INTERFACE}`,
        })
    }
    if (!allAdvertisements || announced.has(pool.metadata.name)) continue
    report.warning({
      path: 'metadata.name',
      message: 'no L2Advertisement or BGPAdvertisement announces this pool: nobody can reach its addresses',
      hint: `add an L2Advertisement with ipAddressPools: ["${pool.metadata.name}"]`,
      transient: true,
    })
  }
  return problems
}

function routersIn(text: string, peers: Known['peers']): { message: string; hint: string }[] {
  const [range] = rangesOf({ addresses: [text] })
  return peers.flatMap(({ metadata, spec }) => {
    const address = parseAddress(spec?.peerAddress ?? '')
    if (range === undefined || address === undefined || !rangeContains(range, address)) return []
    const message = `${text} has ${formatAddress(address)}, the address of BGPPeer ${metadata.name}`
    return { message, hint: 'remove it from the pool: a Service that gets it cuts the nodes off from the router' }
  })
}

function isHostPart(text: string): boolean {
  const parsed = parseAddressEntry(text)
  return 'range' in parsed && parsed.range.family === 'ipv6' && parsed.range.last <= LAST_HOST_PART
}

/** A CIDR whose written address is not its first. */
function startElsewhere(text: string): { message: string; hint: string } | undefined {
  const prefix = parsePrefix(text)
  const written = parseAddress(text.split('/')[0]!)
  if (prefix === undefined || written === undefined || written.value === prefix.network) return undefined
  const { first, last, family } = prefixRange(prefix)
  const [start, end] = [first, last].map(value => formatAddress({ family, value }))
  return {
    message: `${text} starts at ${start}: the pool has ${start}-${end}`,
    hint: `write ${formatPrefix(prefix)} for all of it, or ${formatAddress(written)}-${end}`,
  }
}

export function rangesOf(spec: IPAddressPoolResource['spec'] | undefined): Range[] {
  return (spec?.addresses ?? []).flatMap(text => {
    const parsed = parseAddressEntry(text)
    return 'range' in parsed ? parsed.range : []
  })
}
