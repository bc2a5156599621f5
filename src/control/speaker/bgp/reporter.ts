/** The log lines and events about BGP sessions. They are the same whether the speaker, FRR or frr-k8s runs BGP. */
import {
  bgpPeerOf,
  type Duplicates,
  duplicatesAmong,
  duplicateText,
  gatewayOf,
  type Peer,
  routerOf,
} from '../../../core/config/index.ts'
import type { EventTarget, LogFields, Logger } from '../../../ports/index.ts'
import type { PeerContext } from './peer-context.ts'
import { peerText } from './settings.ts'

export type ReporterOptions = Pick<PeerContext, 'node' | 'namespace' | 'log' | 'recorder'>

export class BgpReporter {
  readonly #options: ReporterOptions
  /** Names of the peers whose sessions `observed` last saw established. */
  readonly #established = new Set<string>()
  #duplicates: Duplicates = new Map()
  #refusals: ReadonlyMap<string, string> = new Map()

  constructor(options: ReporterOptions) {
    this.#options = options
  }

  /** The peer gets no session. */
  refused({ name, endpoint }: Peer, error: string): void {
    const msg = 'failed to create BGP session'
    this.#options.log.error({ op: 'syncPeers', peer: peerText(endpoint), bgpPeer: bgpPeerOf(name), error, msg })
  }

  /** Why FRR gets no session with some of the peers, by their names. Reports what is new since the last call. */
  refusalsAmong(peers: readonly Peer[], problemOf: (peer: Peer) => string | undefined): ReadonlyMap<string, string> {
    const usable = peers.filter(peer => problemOf(peer) === undefined)
    this.duplicates(duplicatesAmong(usable, routerOf))
    const refusals = new Map<string, string>()
    for (const peer of peers) {
      const original = this.#duplicates.get(peer.name)
      const why = problemOf(peer) ?? (original && `BGPPeer ${original} already has this neighbor`)
      if (why === undefined) continue
      refusals.set(peer.name, why)
      if (this.#refusals.get(peer.name) !== why) this.refused(peer, why)
    }
    this.#refusals = refusals
    return refusals
  }

  /** Takes all present duplicates, and writes an event for each new one. */
  duplicates(duplicates: Duplicates): void {
    const { recorder, node } = this.#options
    for (const [name, original] of duplicates) {
      if (this.#duplicates.get(name) === original) continue
      const message = `node "${node}": ${duplicateText(name, original)}`
      recorder.event(this.targetOf({ name }), 'Warning', 'duplicatePeer', message)
    }
    this.#duplicates = duplicates
  }

  up(peer: Peer, details?: LogFields): void {
    const { recorder, node } = this.#options
    this.logOf(peer).info({ event: 'sessionUp', msg: 'BGP session established', ...details })
    recorder.event(this.targetOf(peer), 'Normal', 'bgpSessionUp', `${sessionText(node, peer)} established`)
  }

  down(peer: Peer, reason: string, details?: LogFields): void {
    const { recorder, node } = this.#options
    this.stopped(peer, reason, details)
    recorder.event(this.targetOf(peer), 'Warning', 'bgpSessionDown', `${sessionText(node, peer)} is down: ${reason}`)
  }

  /** The speaker itself ended the session, so there is no event. */
  stopped(peer: Peer, reason: string, details?: LogFields): void {
    this.logOf(peer).warn({ event: 'sessionDown', reason, msg: 'BGP session down', ...details })
  }

  /** The latest state of a session that another process runs. Reports if it came up or went down. */
  observed(peer: Peer, state: string, whyDown: string): void {
    if (state !== 'established') {
      if (this.#established.delete(peer.name)) this.down(peer, whyDown, { state })
    } else if (!this.#established.has(peer.name)) {
      this.#established.add(peer.name)
      this.up(peer)
    }
  }

  /** Forgets what was observed of all other peers. */
  keepOnly(peers: readonly Peer[]): void {
    for (const name of this.#established) if (!peers.some(peer => peer.name === name)) this.#established.delete(name)
  }

  /** Its lines name the peer. */
  logOf({ myAsn, localAsn = myAsn, remoteAs, endpoint, name }: Peer): Logger {
    return this.#options.log.with({
      peer: peerText(endpoint),
      bgpPeer: bgpPeerOf(name),
      localASN: localAsn,
      peerASN: remoteAs,
    })
  }

  /** The BGPPeer, for events. */
  targetOf({ name }: Pick<Peer, 'name'>): EventTarget {
    return {
      apiVersion: 'metallb.io/v1beta2',
      kind: 'BGPPeer',
      namespace: this.#options.namespace,
      name: bgpPeerOf(name),
    }
  }
}

/** A node may have several sessions for one BGPPeer. */
function sessionText(node: string, { name }: Peer): string {
  const gateway = gatewayOf(name)
  return `BGP session of node "${node}"${gateway === undefined ? '' : ` with ${gateway}`}`
}
