/**
 * Follows the default gateways of the node, for BGPPeers with `metallb.io/peer-from`.
 *
 * All default routes of the main table count, whatever their metric. A link-local gateway becomes an unnumbered peer on
 * its interface. A route does not show that several routers share its next hop, as with VRRP, so such a gateway gets
 * only one session.
 */
import { Listeners } from '../../../core/collections/listeners.ts'
import {
  bgpPeerOf,
  type ConfiguredPeer,
  type Gateway,
  gatewayOf,
  hasOwnEndpoint,
  type Peer,
  resolvePeers,
} from '../../../core/config/index.ts'
import { formatAddress } from '../../../core/ip/index.ts'
import { BGP_GATEWAY_METRICS, type DefaultNextHop, type DefaultRoutes, type Timer } from '../../../ports/index.ts'
import type { NeighborState } from '../../../speaker-api/index.ts'
import type { PeerContext } from './peer-context.ts'
import { BgpReporter } from './reporter.ts'
import { missingState } from './state.ts'

export interface GatewayOptions
  extends Pick<PeerContext, 'node' | 'namespace' | 'interfaces' | 'clock' | 'log' | 'metrics' | 'recorder'> {
  readonly openRoutes: () => DefaultRoutes
}

const LOOK_MS = 1000
/** A DHCP client or network manager removes a route and adds it again, which must not end the session. */
const KEEP_MS = 30_000

/** Opens no socket and sets no timer while no BGPPeer of the node has the annotation. */
export class GatewayPeers {
  readonly #options: GatewayOptions
  readonly #reporter: BgpReporter
  readonly #listeners = new Listeners()
  /** With the time at which a route last had each. */
  readonly #gateways = new Map<string, Gateway & { readonly seenMs: number }>()
  /** By BGPPeer: its gateways as last reported. */
  readonly #reported = new Map<string, readonly string[]>()
  #routes: DefaultRoutes | undefined
  #timer: Timer | undefined
  #error: string | undefined
  #missing: readonly NeighborState[] = []

  constructor(options: GatewayOptions) {
    this.#options = options
    this.#reporter = new BgpReporter(options)
  }

  /** The sessions that the node should have now. From now on, only the gateways of these BGPPeers are followed. */
  resolve(configured: readonly ConfiguredPeer[]): Peer[] {
    const wanting = configured.filter(peer => !hasOwnEndpoint(peer))
    if (wanting.length === 0) this.stop()
    else if (this.#timer === undefined) this.#look()
    const { peers, shadowed } = resolvePeers(configured, [...this.#gateways.values()])
    // A BGPPeer that names a gateway replaces that session on purpose.
    const copies = shadowed.filter(({ by }) => wanting.some(({ name }) => name === by))
    this.#reporter.duplicates(new Map(copies.map(({ peer, by }) => [bgpPeerOf(peer.name), by])))
    const all = [...peers, ...shadowed.map(({ peer }) => peer)]
    const gatewaysOf = (name: string) => all.flatMap(one => (bgpPeerOf(one.name) === name && gatewayOf(one.name)) || [])
    this.#missing = [
      ...shadowed.map(({ peer, by }) => missingState(peer, `BGPPeer ${by} already has the session with this router`)),
      ...wanting.filter(({ name }) => gatewaysOf(name).length === 0).map(peer => this.#withoutGateway(peer)),
    ]
    for (const name of this.#reported.keys()) if (!wanting.some(peer => peer.name === name)) this.#forget(name)
    for (const peer of wanting) this.#report(peer, gatewaysOf(peer.name))
    return peers
  }

  /** BGPPeers without a gateway, and gateways without a session. */
  get missing(): readonly NeighborState[] {
    return this.#missing
  }

  /** Calls the listener when `resolve` may have another result. */
  subscribe(listener: () => void): () => void {
    return this.#listeners.add(listener)
  }

  stop(): void {
    this.#timer?.cancel()
    this.#timer = undefined
    this.#routes?.close()
    this.#routes = undefined
    this.#gateways.clear()
  }

  /** Returns whether the gateways have changed. While the routes cannot be read, they stay. */
  #look(): boolean {
    const { clock, log, openRoutes } = this.#options
    this.#timer = clock.after(LOOK_MS, () => {
      if (this.#look()) this.#listeners.notify()
    })
    const before = [this.#error, ...this.#gateways.keys()].join()
    try {
      this.#routes ??= openRoutes()
      this.#update(this.#routes.nextHops())
      this.#error = undefined
      log.recovered({ op: 'gateways' }, 'the default routes can be read again')
    } catch (error) {
      log.error({ op: 'gateways', error, msg: 'cannot read the default routes' })
      this.#error = `the default routes cannot be read: ${(error as Error).message}`
    }
    return before !== [this.#error, ...this.#gateways.keys()].join()
  }

  #update(hops: readonly DefaultNextHop[]): void {
    const seenMs = this.#options.clock.monotonic()
    for (const gateway of hops.flatMap(hop => this.#gatewayAt(hop) ?? [])) {
      const { family, address, interface: name, vrf } = gateway
      this.#gateways.set([family, formatAddress(address), name, vrf].join(' '), { ...gateway, seenMs })
    }
    for (const [key, gateway] of this.#gateways) if (seenMs - gateway.seenMs > KEEP_MS) this.#gateways.delete(key)
  }

  /** Routes of other tables count only for the VRF that their interface is in: the rest is policy routing. */
  #gatewayAt({ family, gateway, interfaceIndex, isInMainTable }: DefaultNextHop): Gateway | undefined {
    const links = this.#options.interfaces.current()
    const link = links.find(({ index }) => index === interfaceIndex)
    if (link === undefined) return undefined
    const found = { family, address: gateway, interface: link.name }
    if (isInMainTable) return found
    const vrf = links.find(({ index }) => index === link.master)?.name
    return vrf === undefined ? undefined : { ...found, vrf }
  }

  #withoutGateway(peer: ConfiguredPeer): NeighborState {
    const families = 'gateways' in peer.endpoint ? peer.endpoint.gateways : []
    const route = `${families.map(family => family.replace('ip', 'IP')).join(' or ')} default route`
    const why = this.#error ?? `the node has no ${route} with a gateway${peer.vrf ? ` in VRF ${peer.vrf}` : ''}`
    const unspecified = { family: families[0] ?? 'ipv4', value: 0n }
    return missingState({ ...peer, endpoint: { address: unspecified } }, why, 'noGateway')
  }

  #report(peer: ConfiguredPeer, gateways: readonly string[]): void {
    const { node, log, metrics, recorder } = this.#options
    const before = this.#reported.get(peer.name)
    if (before?.join() === gateways.join()) return
    this.#reported.set(peer.name, gateways)
    metrics.gauge(BGP_GATEWAY_METRICS.gateways).set(gateways.length, { bgp_peer: peer.name })
    log.info({ event: 'gatewaysChanged', bgpPeer: peer.name, gateways, msg: 'default gateways of the BGPPeer' })
    const target = this.#reporter.targetOf(peer)
    const gone = (before ?? []).filter(one => !gateways.includes(one))
    const change = gone.length === 0 ? '' : `, and no longer ${gone.join(', ')}`
    if (gateways.length === 0)
      recorder.event(target, 'Warning', 'noDefaultGateway', `node "${node}": ${this.#withoutGateway(peer).missing}`)
    else recorder.event(target, 'Normal', 'defaultGateways', `node "${node}" has ${gateways.join(', ')}${change}`)
  }

  #forget(name: string): void {
    this.#reported.delete(name)
    this.#options.metrics.gauge(BGP_GATEWAY_METRICS.gateways).remove({ bgp_peer: name })
  }
}
