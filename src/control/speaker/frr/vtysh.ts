/** Parses what vtysh prints about BGP and BFD sessions. */

/** The fields that are used of `show bgp vrf all neighbors json`. */
export interface FrrNeighbor {
  readonly remoteAs?: number
  readonly hostname?: string
  readonly remoteRouterId?: string
  /** `Established`, `Idle` and so on. */
  readonly bgpState?: string
  /** The configuration has `neighbor … shutdown`. */
  readonly adminShutDown?: boolean
  readonly bgpTimerUpMsec?: number
  readonly bgpTimerHoldTimeMsecs?: number
  readonly bgpTimerKeepAliveIntervalMsecs?: number
  readonly hostLocal?: string
  readonly connectionsEstablished?: number
  readonly lastResetTimerMsecs?: number
  readonly lastResetDueTo?: string
  /** Code and subcode of the NOTIFICATION that ended the last session, as `0202`. */
  readonly lastErrorCodeSubcode?: string
  readonly neighborCapabilities?: {
    /** By family, as `ipv4Unicast`. `advertised` is set if only FRR has offered it. */
    readonly multiprotocolExtensions?: Readonly<Record<string, { readonly advertised?: boolean }>>
  }
  readonly messageStats?: Readonly<Record<string, number>>
  readonly addressFamilyInfo?: Readonly<
    Record<string, { readonly sentPrefixCounter?: number; readonly acceptedPrefixCounter?: number }>
  >
}

/** The fields that are used of `show bfd peers json`. */
export interface FrrBfdPeer {
  readonly peer: string
  readonly vrf?: string
  readonly interface?: string
  readonly status: string
}

/** `show bfd peers counters json`. */
export type FrrBfdCounters = Pick<FrrBfdPeer, 'peer' | 'vrf'> & { readonly [counter: `${string}-${string}`]: number }

export interface FrrSessions {
  /** By VRF (`default` for none), then by address or interface. */
  readonly neighbors: ReadonlyMap<string, ReadonlyMap<string, FrrNeighbor>>
  readonly bfdPeers: readonly FrrBfdPeer[]
}

export const NO_SESSIONS: FrrSessions = { neighbors: new Map(), bfdPeers: [] }

/** Reads the two answers, one after the other. @throws SyntaxError if they are something else */
export function readSessions(text: string): FrrSessions {
  const start = text.search(/^\[/m)
  const [bgp, bfd] = start < 0 ? [text, ''] : [text.slice(0, start), text.slice(start)]
  return { neighbors: readNeighbors(bgp), bfdPeers: readBfdPeers(bfd) }
}

/** Each VRF also has fields of its own beside its neighbors. @throws SyntaxError */
export function readNeighbors(text: string): FrrSessions['neighbors'] {
  const vrfs = Object.entries(parse<Record<string, Record<string, unknown>>>(text, {}))
  const isNeighbor = (entry: [string, unknown]): entry is [string, FrrNeighbor] =>
    typeof entry[1] === 'object' && entry[1] !== null && 'bgpState' in entry[1]
  return new Map(vrfs.map(([vrf, fields]) => [vrf, new Map(Object.entries(fields).filter(isNeighbor))]))
}

/** @throws SyntaxError */
export function readBfdPeers(text: string): FrrBfdPeer[] {
  return parse(text, [])
}

/** @throws SyntaxError */
export function readBfdCounters(text: string): FrrBfdCounters[] {
  return parse(text, [])
}

/** The prefixes in `show bgp … advertised-routes json`. Undefined if FRR has only a warning. @throws SyntaxError */
export function readAdvertised(text: string): string[] | undefined {
  const { advertisedRoutes = {}, warning } = JSON.parse(text) as { advertisedRoutes?: object; warning?: string }
  return warning === undefined ? Object.keys(advertisedRoutes) : undefined
}

/** The answer is empty if the daemon does not run. */
function parse<T>(text: string, nothing: T): T {
  return text.trim() === '' ? nothing : JSON.parse(text)
}

/** Of all address families. */
export function prefixCount(
  { addressFamilyInfo = {} }: FrrNeighbor,
  counter: 'sentPrefixCounter' | 'acceptedPrefixCounter',
): number {
  return Object.values(addressFamilyInfo).reduce((sum, family) => sum + (family[counter] ?? 0), 0)
}
