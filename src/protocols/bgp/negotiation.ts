/** Creates our OPEN, and derives the session's parameters from both OPENs (RFC 4271 section 6.2, RFC 5492). */
import type { BgpRole } from '../../core/config/bgp.ts'
import { type Address, type Family, formatAddress } from '../../core/ip/index.ts'
import { type Capability, encodeCapability, type GracefulRestart, type LongLivedGracefulRestart } from './capability.ts'
import { agreedHoldMs, holdSeconds, keepaliveMs } from './damping.ts'
import { BgpError } from './errors.ts'
import { AFI, type AfiSafi, unicast, unicastFamily } from './family.ts'
import { AS_TRANS, asnOf, MAX_SHORT_CAPABILITIES, type Open } from './message/index.ts'
import { roleName, rolesFit, roleValue, sendsOnlyToCustomer } from './role.ts'
import type { Wire } from './wire.ts'

/** The local side of a session. */
export interface Settings {
  /** The AS number that the peer sees: `localASN` if set, otherwise `myASN`. */
  readonly localAsn: number
  /** IPv4, not 0.0.0.0. */
  readonly identifier: Address
  /** The peer's AS number, or whether it must be the same as ours (internal) or not (external). */
  readonly remoteAs: number | 'internal' | 'external'
  /** 0, or at least 3000. */
  readonly holdMs: number
  readonly keepaliveMs?: number
  /** The longest pause between attempts. Absent: it depends on whether the peer accepts connections. */
  readonly connectRetryMs?: number
  /** At least one. */
  readonly families: readonly Family[]
  /** IPv4 prefixes may have IPv6 next hops (RFC 8950). */
  readonly extendedNextHop: boolean
  /** RFC 8654 */
  readonly extendedMessage: boolean
  /** The restart time in seconds, 0 to 4095. Absent: not offered. */
  readonly gracefulRestart?: { readonly seconds: number; readonly restarting: boolean }
  /** RFC 9494; only with graceful restart. */
  readonly longLivedStaleSeconds?: number
  /** Our role towards an external peer (RFC 9234). Absent: not sent. */
  readonly role?: BgpRole
  /** Offers to send several copies of a prefix (RFC 7911). */
  readonly addPath?: boolean
  readonly hostname?: string
  /** Waits for the peer's connection and never dials. */
  readonly passive: boolean
  /** There is a listener that accepts the peer's connections. */
  readonly listens: boolean
}

/** The negotiated parameters, valid until the connection ends. */
export interface Agreed {
  readonly peerAsn: number
  readonly peerIdentifier: Address
  /** 0: no timers. */
  readonly holdMs: number
  readonly keepaliveMs: number
  /** The hold time that the peer offered. */
  readonly peerHoldMs: number
  /** The families that both sides offered, in our order. */
  readonly families: readonly Family[]
  /** The format of our messages. */
  readonly wire: Wire
  /**
   * The format of the peer's messages. They have no path identifiers, since we never request them (RFC 7911 section 4).
   */
  readonly peerWire: Wire
  readonly extendedNextHop: boolean
  /** Whether our messages can have up to 65535 bytes. */
  readonly extendedMessage: boolean
  /** Whether the peer may pass our routes to its customers only (RFC 9234 section 5). */
  readonly onlyToCustomer: boolean
  /** The peer's capability, if we offered it too. */
  readonly gracefulRestart?: GracefulRestart
  readonly longLived?: LongLivedGracefulRestart
  /** The peer keeps our routes after a NOTIFICATION. Only a hard reset removes them (RFC 8538 section 3). */
  readonly notificationKeepsRoutes: boolean
  readonly peerHostname?: string
}

export function offeredOpen(settings: Settings): Open {
  const { localAsn, identifier } = settings
  return {
    kind: 'open',
    myAs: localAsn > 0xffff ? AS_TRANS : localAsn, // RFC 6793 section 9
    holdTime: holdSeconds(settings.holdMs),
    identifier,
    capabilities: offeredCapabilities(settings),
  }
}

function offeredCapabilities(settings: Settings): Capability[] {
  const { families, gracefulRestart, longLivedStaleSeconds, hostname } = settings
  const pairs = families.map(unicast)
  const offered: Capability[] = pairs.map(pair => ({ kind: 'multiprotocol', ...pair }))
  offered.push({ kind: 'route refresh' })
  if (settings.extendedNextHop)
    offered.push({ kind: 'extended next hop', families: [{ ...unicast('ipv4'), nextHopAfi: AFI.ipv6 }] })
  if (settings.extendedMessage) offered.push({ kind: 'extended message' })
  if (settings.role) offered.push({ kind: 'role', value: roleValue(settings.role) })
  if (gracefulRestart) offered.push(restartCapability(gracefulRestart, pairs))
  offered.push({ kind: 'four-octet AS', asn: settings.localAsn })
  if (settings.addPath)
    offered.push({ kind: 'add-path', families: pairs.map(pair => ({ ...pair, mode: 'send' as const })) })
  offered.push({ kind: 'enhanced route refresh' })
  if (gracefulRestart && longLivedStaleSeconds !== undefined) offered.push(longLived(pairs, longLivedStaleSeconds))
  return hostname === undefined ? offered : [...offered, nameCapability(hostname, offered)]
}

/** Shortens a name that would make the OPEN too long for old routers. Node names are ASCII. */
function nameCapability(name: string, others: readonly Capability[]): Capability {
  const capability = { kind: 'FQDN', host: '', domain: '' } as const
  const taken = [...others, capability].reduce((sum, one) => sum + encodeCapability(one).length, 0)
  const room = MAX_SHORT_CAPABILITIES - taken
  return { ...capability, host: name.length <= room ? name : name.replace(/\..*/, '').slice(0, room) }
}

/** The F bit is always set, because the kernel continues to forward while we restart. */
function restartCapability(
  { seconds, restarting }: NonNullable<Settings['gracefulRestart']>,
  pairs: readonly AfiSafi[],
): GracefulRestart {
  const families = pairs.map(pair => ({ ...pair, forwarding: true }))
  return { kind: 'graceful restart', restarting, notification: true, seconds, families }
}

function longLived(pairs: readonly AfiSafi[], staleSeconds: number): LongLivedGracefulRestart {
  const families = pairs.map(pair => ({ ...pair, forwarding: true, staleSeconds }))
  return { kind: 'long-lived graceful restart', families }
}

/**
 * Derives the session's parameters from our settings and the peer's OPEN.
 * @throws BgpError if there can be no session
 */
export function agree(settings: Settings, open: Open): Agreed {
  const peerAsn = asnOf(open)
  checkAsn(settings, peerAsn)
  const internal = peerAsn === settings.localAsn
  checkIdentifier(settings, open.identifier, internal)
  if (open.holdTime === 1 || open.holdTime === 2)
    throw new BgpError('UNACCEPTABLE_HOLD_TIME', `hold time ${open.holdTime} s, want 0 or at least 3 s`)
  const theirs = new Offer(open.capabilities)
  const role = internal ? undefined : settings.role
  if (role !== undefined) checkRole(role, theirs)
  const families = commonFamilies(settings, theirs)
  const holdMs = agreedHoldMs(settings.holdMs, open.holdTime)
  const gracefulRestart = settings.gracefulRestart && theirs.one('graceful restart')
  const peerWire = peerWireOf(theirs, internal)
  return {
    peerAsn,
    peerIdentifier: open.identifier,
    holdMs,
    keepaliveMs: keepaliveMs(holdMs, settings.keepaliveMs),
    peerHoldMs: 1000 * open.holdTime,
    families,
    wire: { ...peerWire, addPath: families.filter(family => settings.addPath && theirs.takesPathsOf(family)) },
    peerWire,
    extendedNextHop: settings.extendedNextHop && theirs.acceptsIPv6NextHops(),
    extendedMessage: settings.extendedMessage && theirs.has('extended message'),
    onlyToCustomer: sendsOnlyToCustomer(role),
    gracefulRestart,
    longLived:
      settings.longLivedStaleSeconds === undefined
        ? undefined
        : gracefulRestart && theirs.one('long-lived graceful restart'),
    notificationKeepsRoutes: gracefulRestart?.notification ?? false,
    peerHostname: theirs.one('FQDN')?.host,
  }
}

function peerWireOf(theirs: Offer, internal: boolean): Wire {
  const asnBytes = theirs.has('four-octet AS') ? 4 : 2
  return { asnBytes, addPath: [], internal, enhancedRefresh: theirs.has('enhanced route refresh') }
}

export function acceptsAsn({ remoteAs, localAsn }: Pick<Settings, 'remoteAs' | 'localAsn'>, peerAsn: number): boolean {
  if (peerAsn === 0) return false
  if (remoteAs === 'internal') return peerAsn === localAsn
  return remoteAs === 'external' ? peerAsn !== localAsn : peerAsn === remoteAs
}

function checkAsn(settings: Settings, peerAsn: number): void {
  const { remoteAs, localAsn } = settings
  const want = remoteAs === 'internal' ? localAsn : remoteAs === 'external' ? `any but ${localAsn}` : remoteAs
  if (!acceptsAsn(settings, peerAsn)) throw new BgpError('BAD_PEER_AS', `unexpected peer ASN ${peerAsn}, want ${want}`)
}

/** RFC 6286 section 2.2: an identifier is not zero, and unique within the AS. */
function checkIdentifier({ identifier }: Settings, theirs: Address, internal: boolean): void {
  if (theirs.value !== 0n && !(internal && theirs.value === identifier.value)) return
  const why = theirs.value === 0n ? '' : ', which is our own'
  throw new BgpError('BAD_BGP_IDENTIFIER', `BGP identifier ${formatAddress(theirs)}${why}`)
}

/** RFC 9234 section 4.2: a peer without the capability is accepted. */
function checkRole(role: BgpRole, theirs: Offer): void {
  const values = new Set(theirs.all('role').map(({ value }) => value))
  for (const value of values)
    if (values.size > 1 || !rolesFit(role, value))
      throw new BgpError(
        'ROLE_MISMATCH',
        `the peer says that it is ${[...values].map(roleName).join(' and ')}, and we are ${role}`,
      )
}

/** A peer that lists no family uses IPv4 unicast. Without a common family there is no session (RFC 5492 section 3). */
function commonFamilies({ families }: Settings, theirs: Offer): Family[] {
  const offered = theirs.families()
  const common = families.filter(family => offered.includes(family))
  if (common.length > 0) return common
  const required = families.map(family => encodeCapability({ kind: 'multiprotocol', ...unicast(family) }))
  const listed = offered.join(', ') || 'none'
  const message = `no address family in common: we have ${families.join(', ')}, the peer ${listed}`
  throw new BgpError('UNSUPPORTED_CAPABILITY', message, Uint8Array.from(required.flatMap(bytes => [...bytes])))
}

class Offer {
  readonly #capabilities: readonly Capability[]

  constructor(capabilities: readonly Capability[]) {
    this.#capabilities = capabilities
  }

  one<K extends Capability['kind']>(kind: K): Extract<Capability, { kind: K }> | undefined {
    return this.all(kind).at(-1)
  }

  all<K extends Capability['kind']>(kind: K): Extract<Capability, { kind: K }>[] {
    return this.#capabilities.filter((one): one is Extract<Capability, { kind: K }> => one.kind === kind)
  }

  has(kind: Capability['kind']): boolean {
    return this.one(kind) !== undefined
  }

  families(): Family[] {
    const listed = this.all('multiprotocol')
    if (listed.length === 0) return ['ipv4']
    return listed.map(unicastFamily).filter(family => family !== undefined)
  }

  takesPathsOf(family: Family): boolean {
    const entries = this.one('add-path')?.families ?? []
    return entries.some(one => unicastFamily(one) === family && one.mode !== 'send')
  }

  acceptsIPv6NextHops(): boolean {
    return this.all('extended next hop').some(({ families }) =>
      families.some(one => unicastFamily(one) === 'ipv4' && one.nextHopAfi === AFI.ipv6),
    )
  }
}
