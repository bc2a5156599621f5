/** Sends routes to routers: the sessions of this process, or a routing daemon that the speaker configures. */

import type { BgpConfig, Peer } from '../../../core/config/index.ts'
import type { Prefix } from '../../../core/ip/index.ts'
import type { Route } from '../../../protocols/bgp/index.ts'
import type { NeighborState, RouterTests, SessionView } from '../../../speaker-api/index.ts'

/** The sessions to have. `extras` are for FRR only. */
export interface Peers extends Pick<BgpConfig, 'bfdProfiles'>, Partial<Pick<BgpConfig, 'extras'>> {
  readonly peers: readonly Peer[]
}

/** The routes of all Services, combined by prefix (`Rib`). */
export interface Routes {
  /** The peer's route for the prefix, with `maxPaths` copies at most. Undefined if there is none. */
  routeFor(peer: string, prefix: Prefix, maxPaths?: number): Route | undefined
  routesFor(peer: string, maxPaths?: number): Iterable<Route>
}

/** Reads its routes from the same `Routes` that `BgpProtocol` fills. */
export interface BgpBackend {
  /**
   * Starts, changes and ends sessions until they match the peers. Sessions without a relevant change are not touched.
   */
  setPeers(config: Peers): void
  /**
   * The routes for these prefixes may have changed. Never blocks and never fails: what cannot be sent now is sent
   * later.
   */
  routesChanged(prefixes: readonly Prefix[]): void
  /** All Services have been processed once. Before that, a missing route does not mean that it is to be withdrawn. */
  complete(): void
  /** Whether the prefix goes to the peer: there is a session, up or not, and the address family is enabled for it. */
  takes(peer: string, prefix: Prefix): boolean
  /** Why an established session cannot carry a prefix that it `takes`. frr-k8s does not report that. */
  whyNotSent?(peer: string, prefix: Prefix): string | undefined
  /** Calls the listener when the answers of `takes` or `whyNotSent` may have changed. */
  subscribe(listener: () => void): () => void
  /** All sessions with their routes, for `metallbctl show bgp`. */
  state(options?: StateOptions): NeighborState[]
  /** The session with the peer, and which of the prefixes it does not get, for `metallbctl explain`. */
  view(peer: string, prefixes: readonly string[]): SessionView
  /** The node's address in the established session, which the router gets as next hop. */
  localAddress?(peer: string): string | undefined
  /** Tests the sessions of BGP and BFD that are down. */
  testRouters?(): Promise<Omit<RouterTests, 'node'>>
  stop(): Promise<void>
}

export interface StateOptions {
  /** If false, `routes` may stay empty. Listing thousands of them keeps the speaker busy. Default: true. */
  readonly withRoutes?: boolean
}
