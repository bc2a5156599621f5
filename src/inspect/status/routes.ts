/** Which nodes send a router the routes of a Service. A ServiceBGPStatus says only which peers should get them. */
import { notSentOf, type ServiceBGPStatusResource } from '../../api/index.ts'
import { groupBy } from '../../core/collections/group-by.ts'
import { FAMILY_NAMES, type Family, isLinkLocal, parseAddress } from '../../core/ip/index.ts'
import { adviceAgainst, adviceOnUnsentFamily, type ProblemCode } from '../diagnose/index.ts'
import type { Cluster } from '../source/index.ts'
import type { SessionRow } from './routers.ts'

/** Why a router is not sent a route. */
export interface NoRoute {
  readonly code: ProblemCode
  readonly cause: string
  readonly fix?: string
}

const SESSIONS_DOWN: NoRoute = {
  code: 'notAnnounced',
  cause: 'the BGP sessions are down',
}

interface Session {
  readonly isDown: boolean
  /** Undefined if it is configured for both, or if that is not known. */
  readonly onlyFamily: Family | undefined
}

export class SentRoutes {
  /** By node and BGPPeer. */
  readonly #sessions = new Map<string, Session[]>()

  constructor({ snapshot: { peers = [] } }: Cluster, sessions: readonly SessionRow[]) {
    const singleStack = new Set(
      peers.flatMap(({ metadata, spec }) => (spec?.dualStackAddressFamily ? [] : metadata.name)),
    )
    const sessionOf = (row: SessionRow): Session => ({
      isDown: row.state === 'down',
      onlyFamily: singleStack.has(row.router) ? familyOfSession(row) : undefined,
    })
    for (const [key, rows] of groupBy(sessions, ({ node, router }) => `${node} ${router}`))
      this.#sessions.set(key, rows.map(sessionOf))
  }

  /** Whether the node of the status sends at least one router the route. */
  isSent(status: ServiceBGPStatusResource, family: Family): boolean {
    return status.status?.peers?.some(peer => this.#outcome(status, peer, family) === 'sent') ?? true
  }

  /** For the statuses of a Service of which none `isSent`. */
  whyNotSent(statuses: readonly ServiceBGPStatusResource[], family: Family): NoRoute {
    const outcomes = statuses.flatMap(status =>
      (status.status?.peers ?? []).map(peer => this.#outcome(status, peer, family)),
    )
    return (
      outcomes.find(outcome => typeof outcome === 'object') ?? {
        code: 'familyWithoutPeer',
        cause: `no BGP session is configured for ${FAMILY_NAMES[family]}`,
        fix: adviceAgainst('noPeerForFamily'),
      }
    )
  }

  /** A session whose state is not known counts as up here, and is reported as not known by itself. */
  #outcome(status: ServiceBGPStatusResource, peer: string, family: Family): 'sent' | 'other family' | NoRoute {
    const sessions = this.#sessions
      .get(`${status.status?.node} ${peer}`)
      ?.filter(({ onlyFamily = family }) => onlyFamily === family)
    if (sessions?.length === 0) return 'other family'
    if (sessions?.every(({ isDown }) => isDown)) return SESSIONS_DOWN
    const notSent = notSentOf(status).find(one => one.peer === peer && one.family === family)
    if (notSent === undefined) return 'sent'
    return {
      code: 'routeNotSent',
      cause: `the session with BGPPeer ${peer} cannot carry it: ${notSent.reason}`,
      fix: adviceOnUnsentFamily(FAMILY_NAMES[family], peer),
    }
  }
}

/** An unnumbered session carries both families. Without a state, an override may give the node another address. */
function familyOfSession({ address, state }: SessionRow): Family | undefined {
  const router = parseAddress(address)
  return state === 'unknown' || router === undefined || isLinkLocal(router) ? undefined : router.family
}

/** Faster than parsing, for ten thousand Services. */
export function familyOfText(address: string): Family {
  return address.includes(':') ? 'ipv6' : 'ipv4'
}
