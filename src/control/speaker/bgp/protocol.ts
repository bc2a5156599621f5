/** Connects the speaker to BGP: decides which routes a Service has, and passes them to the back end. */

import type { NotSent } from '../../../api/index.ts'
import {
  ALL_PEERS,
  type Announcement,
  type ClusterState,
  decideBgp,
  notForwarding,
  SharedRoutes,
} from '../../../core/announcement/index.ts'
import { Listeners } from '../../../core/collections/listeners.ts'
import { type BgpConfig, bgpPeerOf, gatewayOf, hasOwnEndpoint, type Peer } from '../../../core/config/index.ts'
import type { Prefix } from '../../../core/ip/index.ts'
import type { Reason } from '../../../core/reasons/reason.ts'
import type { Clock, Interfaces, Logger, Timer } from '../../../ports/index.ts'
import type { NeighborState, RouterTests, SessionView } from '../../../speaker-api/index.ts'
import type { AnnouncePlanner, AnnounceProtocol } from '../announce/index.ts'
import type { Lifecycle } from '../lifecycle/index.ts'
import type { BgpBackend, Peers, StateOptions } from './backend.ts'
import type { GatewayPeers } from './gateways.ts'
import { MissingBfd } from './missing-bfd.ts'
import { isNotSent, type Recipient, recipientsOf } from './not-sent.ts'
import type { Rib } from './rib.ts'
import { connectedRouters, type TestPorts, testRouterOfDaemon } from './router-test.ts'
import { SessionReliance } from './session-reliance.ts'
import { peerText } from './settings.ts'
import { sourceProblem } from './source.ts'

type ConfiguredPeers = Omit<Peers, 'peers'> & Pick<BgpConfig, 'peers' | 'invalidPeers'>

/** How often changed weights are sent: a rollout changes the number of endpoints many times in a row. */
const REWEIGH_MS = 1000

const CATCHING_UP: Reason = {
  code: 'apiServerLost',
  message: 'this node was cut off, and has not yet read from the API server whether it still has an endpoint',
}

/** It replaces what the router has said about an earlier session. */
const NO_SOURCE = { cause: 'sourceMissing', notification: undefined, notifiedBy: undefined } as const

export interface BgpOptions {
  readonly node: string
  readonly clock: Clock
  readonly log: Logger
  /** Empty; the back end reads from it. */
  readonly rib: Rib
  readonly backend: BgpBackend
  /** Without it, routes are never held back. */
  readonly lifecycle?: Pick<Lifecycle, 'conduct' | 'subscribe'>
  /** Without it, BGPPeers with `metallb.io/peer-from` have no sessions. */
  readonly gateways?: GatewayPeers
  /** Without them, the routers of a routing daemon are not tested. */
  readonly testPorts?: TestPorts
  /** Without them, it is not noticed that the session of a routing daemon lacks its source address. */
  readonly interfaces?: Interfaces
  /** Asks a routing daemon that reports late for the current state of its sessions. */
  readonly refresh?: () => void
}

export class BgpProtocol implements AnnounceProtocol {
  readonly name = 'bgp'
  readonly reliance: SessionReliance
  readonly #options: BgpOptions
  readonly #rib: Rib
  readonly #backend: BgpBackend
  readonly #missingBfd: MissingBfd
  readonly #peerListeners = new Listeners()
  readonly #listeners = new Listeners<string>()
  #config: ConfiguredPeers | undefined
  /** One for each session. */
  #peers: readonly Peer[] = []
  #reweighing: Timer | undefined

  constructor(options: BgpOptions) {
    this.#options = options
    this.reliance = new SessionReliance(options.node)
    this.#rib = options.rib
    this.#backend = options.backend
    this.#missingBfd = new MissingBfd(options)
    this.#backend.subscribe(() => {
      for (const service of this.#rib.services()) this.#listeners.notify(service)
    })
    options.gateways?.subscribe(() => this.#config && this.setPeers(this.#config))
  }

  planner(state: ClusterState): AnnouncePlanner {
    const { node } = this.#options
    const shared = new SharedRoutes(node, state)
    return {
      shouldAnnounce: admitted => {
        this.reliance.note(admitted, state)
        const decision = decideBgp(admitted, node, state, shared)
        if (!decision.announces) return decision
        const { routes, warnings, dependsOn } = decision
        const reason = this.#whyHeld(admitted.service.localTrafficPolicy || shared.of(admitted) !== undefined)
        if (reason !== undefined)
          return { code: reason.code, reasons: () => [reason], cause: () => reason.code, dependsOn }
        const addresses = admitted.addresses.map(address => ({ address, interfaces: 'all' as const }))
        return { pool: admitted.pool.name, addresses, routes, warnings, dependsOn }
      },
    }
  }

  finish(state: ClusterState): void {
    this.reliance.update(state)
  }

  #whyHeld(followsLocalEndpoints: boolean): Reason | undefined {
    const held = this.#options.lifecycle?.conduct.heldRoutes
    if (held === 'all') return notForwarding(this.#options.node)
    return followsLocalEndpoints && held === 'local' ? CATCHING_UP : undefined
  }

  setBalancer(service: string, { routes = [] }: Announcement): void {
    this.#rib.set(service, routes)
    const msg = 'making advertisements using BGP'
    this.#options.log.info({ event: 'updatedAdvertisements', service, numAds: routes.length, msg })
    this.#listeners.notify(service)
  }

  deleteBalancer(service: string): void {
    this.#rib.delete(service)
    this.#listeners.notify(service)
  }

  /** Never blocks and never fails: a session sends later what it cannot send now. */
  async commit(): Promise<void> {
    this.#send(this.#rib.takeChanged())
    if (this.#rib.isReweighed) this.#reweighing ??= this.#options.clock.after(REWEIGH_MS, () => this.#reweigh())
  }

  #reweigh(): void {
    this.#reweighing = undefined
    this.#send(this.#rib.takeReweighed())
  }

  #send(changed: readonly Prefix[]): void {
    if (changed.length > 0) this.#backend.routesChanged(changed)
  }

  subscribe(listener: () => void): () => void {
    return this.#options.lifecycle?.subscribe(['heldRoutes'], listener) ?? (() => {})
  }

  /** Whether this node has peers, and a session with none of them. */
  hasLostRouters(): boolean {
    return this.#peers.length > 0 && this.#upPeers().length === 0
  }

  /** The BGPPeers with a session. frr-k8s may have one that it does not report. */
  #upPeers(): string[] {
    const isUp = ({ name }: Peer) => ['established', 'unknown'].includes(this.#backend.view(name, []).state)
    return this.#peers.filter(isUp).map(({ name }) => bgpPeerOf(name))
  }

  /** The names of this node's BGPPeers that have no session. */
  downPeers(): string[] {
    if (this.#config === undefined) return [ALL_PEERS]
    const { peers, invalidPeers = [] } = this.#config
    const up = this.#upPeers()
    return [...peers.map(({ name }) => name).filter(name => !up.includes(name)), ...invalidPeers]
  }

  async stop(): Promise<void> {
    this.#reweighing?.cancel()
    this.#missingBfd.stop()
    this.#options.gateways?.stop()
    await this.#backend.stop()
  }

  /** All Services have been processed once. */
  complete(): void {
    this.#backend.complete()
  }

  /** The sessions that the configuration means on this node now. */
  resolve({ peers }: ConfiguredPeers): Peer[] {
    return this.#options.gateways?.resolve(peers) ?? peers.filter(hasOwnEndpoint)
  }

  setPeers(config: ConfiguredPeers): void {
    this.#config = config
    this.#peers = this.resolve(config)
    this.#backend.setPeers({ ...config, peers: this.#peers })
    this.#missingBfd.follow(this.#peers)
    this.#peerListeners.notify()
  }

  onPeersChange(listener: () => void): () => void {
    return this.#peerListeners.add(listener)
  }

  /** Sorted names of the peers that the Service is to be announced to. */
  peersOf(service: string): string[] {
    return [...new Set(this.recipientsOf(service).map(({ peer }) => peer))].sort()
  }

  notSent(service: string): NotSent[] {
    return this.recipientsOf(service).filter(isNotSent)
  }

  recipientsOf(service: string): Recipient[] {
    return recipientsOf(this.#rib.routesOf(service), this.#peers, this.#backend)
  }

  /** Calls the listener for each announced Service, and again whenever its peers may have changed. */
  onChange(listener: (service: string) => void): () => void {
    for (const service of this.#rib.services()) listener(service)
    return this.#listeners.add(listener)
  }

  /** All sessions with their routes as a JSON value, sorted by name. */
  state(options?: StateOptions): NeighborState[] {
    const running = this.#backend.state(options).map((one): NeighborState => {
      const missing = this.#missingSource(one.name, one)
      return missing === undefined ? this.#missingBfd.addTo(one) : { ...one, ...NO_SOURCE, missing }
    })
    const all = [...running, ...(this.#options.gateways?.missing ?? [])]
    return all.sort((a, b) => (a.name < b.name ? -1 : 1)).map(one => ({ ...one, name: bgpPeerOf(one.name) }))
  }

  /** The session with the peer, and which of the prefixes it does not get. */
  view(peer: string, prefixes: readonly string[]): SessionView {
    const view = this.#backend.view(peer, prefixes)
    const why = this.#missingSource(peer, view)
    return why === undefined ? view : { ...view, ...NO_SOURCE, why }
  }

  /** FRR waits for the source address too, but does not say so. */
  #missingSource(name: string, { state, cause }: Pick<SessionView, 'state' | 'cause'>): string | undefined {
    if (state === 'established' || cause === 'notStarted' || cause === 'configurationRefused') return undefined
    const peer = this.#peers.find(one => one.name === name)
    return peer && sourceProblem(peer, this.#options.interfaces?.current() ?? [])
  }

  /** The same for each session of the BGPPeer, with the router that it has on this node. */
  views(peer: string, prefixes: readonly string[]): SessionView[] {
    const isOwn = ({ name }: { readonly name: string }) => bgpPeerOf(name) === peer
    const running = this.#peers.filter(isOwn).map(({ name, endpoint }) => ({
      ...this.view(name, prefixes),
      address: peerText(endpoint),
      localAddress: this.#backend.localAddress?.(name),
    }))
    const missing = (this.#options.gateways?.missing ?? [])
      .filter(isOwn)
      .map(({ name, state, missing, cause }) => ({ peer: name, state, why: missing, cause, notSent: [] }))
    const all = [...running, ...missing].map(one => ({ ...one, peer, gateway: gatewayOf(one.peer) }))
    return all.length > 0 ? all : [this.view(peer, prefixes)]
  }

  /** For `metallbctl diagnose`. */
  async testRouters(): Promise<RouterTests> {
    const { routers, bfd, connected } = await (this.#backend.testRouters?.() ?? this.#testForDaemon())
    const named = <Test extends { peer: string }>(test: Test) => ({ ...test, peer: bgpPeerOf(test.peer) })
    return {
      node: this.#options.node,
      routers: routers.map(named),
      bfd: bfd.map(named),
      ...(connected && { connected }),
    }
  }

  async #testForDaemon(): Promise<Omit<RouterTests, 'node'>> {
    const { testPorts } = this.#options
    if (testPorts === undefined) return { routers: [], bfd: [] }
    const [connected, ...tests] = await Promise.all([
      connectedRouters(this.#peers, testPorts),
      ...this.#peers.map(peer => testRouterOfDaemon(peer, () => this.view(peer.name, []).state, testPorts)),
    ])
    return { routers: tests.filter(test => test !== undefined), bfd: [], ...(connected.length > 0 && { connected }) }
  }
}
