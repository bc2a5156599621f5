import { type Community, compareCommunities } from '../../../core/config/community.ts'
import type { Prefix } from '../../../core/ip/index.ts'
import type { AsSegment, Attribute, ExtendedCommunity } from '../attribute/index.ts'
import { AS_TRANS } from '../message/index.ts'
import type { Wire } from '../wire.ts'

/** As FRR sends it. */
export const DEFAULT_LOCAL_PREF = 100

/** A prefix to advertise, with its attributes. */
export interface Route {
  readonly prefix: Prefix
  readonly attributes: RouteAttributes
}

/** The attributes of a route, without those that the session adds. Routes can share the same object. */
export interface RouteAttributes {
  /** For internal peers. Absent: `DEFAULT_LOCAL_PREF`. */
  readonly localPref?: number
  /** Absent: not sent. */
  readonly med?: number
  /** In any order, without duplicates. */
  readonly communities: readonly Community[]
  /** How many additional times the AS is in the path, for external peers. Default: 0. */
  readonly prepend?: number
  /** The weight of this path, in bytes per second (draft-ietf-idr-link-bandwidth). */
  readonly linkBandwidth?: number
  /** The number of copies for peers with add-path (RFC 7911). Default: 1. */
  readonly paths?: number
}

/** The same key means the same attributes on the wire. External peers get no LOCAL_PREF, for example. */
export function attributesKey(attributes: RouteAttributes, { wire }: Sender): string {
  const { localPref = DEFAULT_LOCAL_PREF, med, communities, prepend = 0, linkBandwidth } = attributes
  const listed = sorted(communities).map(({ kind, parts }) => `${kind}:${parts.join(':')}`)
  return [wire.internal ? localPref : prepend, med, linkBandwidth, ...listed].join(' ')
}

function sorted(communities: readonly Community[]): Community[] {
  return [...communities].sort(compareCommunities)
}

export interface Sender {
  readonly asn: number
  readonly wire: Wire
  /** RFC 9234 section 5 */
  readonly onlyToCustomer: boolean
}

/** All attributes except those for next hop and prefixes, sorted by type. */
export function pathAttributes(route: RouteAttributes, sender: Sender): Attribute[] {
  const { asn, wire } = sender
  const path = asPathOf(route, sender)
  const narrow = wire.asnBytes === 2 && asn > 0xffff
  const attributes: Attribute[] = [
    { kind: 'origin', origin: 'igp' },
    { kind: 'as path', segments: narrow ? withoutLarge(path) : path },
  ]
  if (route.med !== undefined) attributes.push({ kind: 'med', value: route.med })
  if (wire.internal) attributes.push({ kind: 'local pref', value: route.localPref ?? DEFAULT_LOCAL_PREF })
  const communities = sorted(route.communities)
  const standard = communities.filter(one => one.kind === 'standard').map(({ parts: [a, b] }) => a * 0x10000 + b)
  const large = communities.filter(one => one.kind === 'large').map(({ parts }) => parts)
  if (standard.length > 0) attributes.push({ kind: 'communities', values: standard })
  if (route.linkBandwidth !== undefined)
    attributes.push({ kind: 'extended communities', values: [bandwidth(asn, route.linkBandwidth)] })
  if (narrow && path.length > 0) attributes.push({ kind: 'as4 path', segments: path }) // RFC 6793 section 4.2.2
  if (large.length > 0) attributes.push({ kind: 'large communities', values: large })
  if (sender.onlyToCustomer) attributes.push({ kind: 'only to customer', asn })
  return attributes
}

/** Empty within the AS (RFC 4271 section 5.1.2). */
function asPathOf({ prepend = 0 }: RouteAttributes, { asn, wire }: Sender): AsSegment[] {
  if (wire.internal) return []
  return [{ kind: 'sequence', asns: new Array<number>(Math.min(1 + prepend, 255)).fill(asn) }]
}

function withoutLarge(path: readonly AsSegment[]): AsSegment[] {
  return path.map(({ kind, asns }) => ({ kind, asns: asns.map(asn => (asn > 0xffff ? AS_TRANS : asn)) }))
}

function bandwidth(asn: number, bytesPerSecond: number): ExtendedCommunity {
  return { kind: 'link bandwidth', asn: asn > 0xffff ? AS_TRANS : asn, bytesPerSecond }
}
