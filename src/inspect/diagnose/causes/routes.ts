import { counted } from '../../../core/text/words.ts'
import { unsentRoutes } from '../../../speaker-api/index.ts'
import type { ServiceSubject } from '../facts.ts'
import { type Details, type Finding, fail, warn } from '../finding.ts'
import { advertising, isDown, type Session, sessionsOfService } from './sessions.ts'

interface Trouble extends Details {
  readonly node: string
  readonly what: string
}

/** One failure if an address is left without a route. While other sessions carry it, a warning for each. */
export function report(troubles: readonly Trouble[], subject: ServiceSubject): Finding[] {
  const [first, ...others] = troubles
  if (first === undefined) return []
  const sessions = sessionsOfService(subject)
  const lost = unrouted(subject).filter(prefix => sessions.length === 0 || sessions.some(one => takes(one, prefix)))
  const warningOf = ({ what, ...details }: Trouble) => warn(`on ${details.node}, ${what}`, details)
  if (lost.length === 0) return troubles.map(warningOf)
  const alike = new Set(troubles.filter(({ what }) => what === first.what).map(({ node }) => node))
  const which = lost.length === prefixesOf(subject).length ? '' : ` to ${lost.join(', ')}`
  const { node: _, what, ...details } = first
  return [
    fail(`on ${nodesIn(alike, subject)}, ${what}, and no router gets the route${which}`, {
      nodes: [...new Set(troubles.map(({ node }) => node))],
      evidence: others
        .filter(({ what, cause }) => what !== first.what || cause !== first.cause)
        .map(one => warningOf(one).summary),
      ...details,
    }),
  ]
}

function nodesIn(nodes: ReadonlySet<string>, subject: ServiceSubject): string {
  if (nodes.size === 1) return [...nodes].join()
  return nodes.size === advertising(subject).length ? 'all announcing nodes' : counted(nodes.size, 'node')
}

function prefixesOf(subject: ServiceSubject): string[] {
  return [...new Set(advertising(subject).flatMap(({ verdict }) => verdict!.bgp.prefixes))]
}

/** The prefixes of the families of which no router gets any route. */
export function unrouted(subject: ServiceSubject): string[] {
  const prefixes = prefixesOf(subject)
  const sessions = sessionsOfService(subject).filter(session => !isDown(session))
  const missed = sessions.map(one => [...unsentRoutes(one), ...(one.withheld ?? [])].map(({ prefix }) => prefix))
  const sent = prefixes.filter(prefix => missed.some(some => !some.includes(prefix)))
  return prefixes.filter(prefix => !sent.some(other => familyOf(other) === familyOf(prefix)))
}

export function familyOf(text: string): 'IPv4' | 'IPv6' {
  return text.includes(':') ? 'IPv6' : 'IPv4'
}

/** A peer gets only routes of the family of its address, unless it is dual-stack or has no address. */
export function takes({ spec: { peerAddress, dualStackAddressFamily } }: Session, prefix: string): boolean {
  return peerAddress === undefined || dualStackAddressFamily === true || familyOf(peerAddress) === familyOf(prefix)
}

export function isPartlySent({ state, neighbor }: Session): boolean {
  return state === 'established' && neighbor!.prefixesSent < neighbor!.prefixesWanted
}
