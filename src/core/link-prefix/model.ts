/**
 * What speakers hear on a link, and what the controller has made of it. Times are milliseconds since 1970 by the API
 * server's clock, so that those of different nodes can be compared.
 */

/** A prefix that a router has confirmed to one node. */
export interface HeardPrefix {
  /** A /64 in its canonical text. */
  readonly prefix: string
  /** The link-local address of the router. */
  readonly router: string
  /** False if the router has deprecated it, leaves it out, or does not answer. */
  readonly isAdvertised: boolean
  /** When `isAdvertised` last changed. */
  readonly sinceMs: number
  /** The prefix is valid at least until then. */
  readonly validUntilMs: number
}

/** What one node knows about one link. */
export interface LinkReport {
  /** When the report last changed. */
  readonly atMs: number
  readonly prefixes: readonly HeardPrefix[]
  /** All routers have had time to answer, so a prefix that is not listed is not advertised. */
  readonly isComplete: boolean
  /** Why the node cannot listen. It has no vote then. */
  readonly problem?: string
}

export interface PrefixInUse {
  readonly prefix: string
  /** When the prefix became the current one, or an old one. */
  readonly sinceMs: number
  readonly validUntilMs: number
}

/** The status of a pool that has a prefix. */
export interface PrefixStatus {
  readonly current: PrefixInUse
  /** The routers that advertise the current prefix, or did so last. */
  readonly routers: readonly string[]
  /** Prefixes that Services still have, the latest first. */
  readonly old: readonly PrefixInUse[]
  /** Prefixes that were already advertised when the current one was chosen. They do not count as new. */
  readonly passedOver: readonly string[]
}

/** When Services lose an old prefix. */
export function endOf({ sinceMs, validUntilMs }: PrefixInUse, keepOldMs: number): number {
  return Math.min(sinceMs + keepOldMs, validUntilMs)
}
