/** Finds addresses of a family that none of the BGP peers takes. */
import { noPeerForFamily } from '../../core/announcement/index.ts'
import type { Config, Problem } from '../../core/config/index.ts'

/** Pools that are also announced by layer 2 may have one family for each protocol. */
export function lintFamilies({ pools, l2Advertisements, bgp }: Config): Problem[] {
  const { peers = [], advertisements = [] } = bgp ?? {}
  return pools.flatMap(({ name, namespace, ranges }) => {
    if (l2Advertisements.some(one => one.pools.has(name))) return []
    const own = advertisements.filter(one => one.pools.has(name))
    const named = peers.filter(peer => own.some(one => one.peers === 'all' || one.peers.has(peer.name)))
    const families = ranges.map(({ family }) => family)
    return [...new Set(families)].flatMap((family): Problem | [] => {
      const reason = noPeerForFamily(family, named)
      if (reason === undefined) return []
      const path = `spec.addresses[${families.indexOf(family)}]`
      return { kind: 'IPAddressPool', namespace, name, path, message: reason.message, severity: 'warning' }
    })
  })
}
