/** BGPSessionState objects of this node's sessions, as frr-k8s writes them. */
import { type BGPSessionStateResource, bgpSessionStates } from '../../../api/index.ts'
import type { Subscribe } from '../../../core/collections/listeners.ts'
import type { Peer } from '../../../core/config/index.ts'
import { parseAddress, splitZone } from '../../../core/ip/index.ts'
import { labelValue } from '../../../core/kubernetes/labels.ts'
import type { OwnerReference } from '../../../core/kubernetes/object.ts'
import {
  atNextEvent,
  type Clock,
  ignoreNotFound,
  type KubeApi,
  KubeError,
  type Logger,
  type Task,
  type Timer,
  withinASecond,
} from '../../../ports/index.ts'
import type { PeerSession } from './peer-session.ts'
import { peerText } from './settings.ts'
import { stateWord } from './state.ts'

/** The parts of a session that are written. */
export interface SeenSession {
  readonly peer: Pick<Peer, 'endpoint' | 'vrf'>
  readonly status: Pick<PeerSession['status'], 'state'>
  readonly bfd: Pick<NonNullable<PeerSession['bfd']>, 'state'> | undefined
}

export interface SessionStatesOptions {
  readonly node: string
  /** MetalLB's own namespace, where the objects are. */
  readonly namespace: string
  /** The speaker's pod. Kubernetes deletes the objects together with it. */
  readonly owner: OwnerReference
  /** Resolves when the peers are first known. Before that all existing objects would seem to be unneeded. */
  readonly loaded: Promise<void>
  readonly sessions: () => Iterable<SeenSession>
  /** Reports that peers may have been added. */
  readonly onPeersChange?: Subscribe
  readonly kube: KubeApi
  readonly clock: Clock
  readonly log: Logger
}

type Status = Required<NonNullable<BGPSessionStateResource['status']>>

const NODE_LABEL = 'frrk8s.metallb.io/node'
const PEER_LABEL = 'frrk8s.metallb.io/peer'
const VRF_LABEL = 'frrk8s.metallb.io/vrf'
/** Distinguishes our objects from those of frr-k8s. */
const WRITER_LABEL = 'app.kubernetes.io/managed-by'
const WRITER = 'metallb-speaker'

/** The shortest time between two writes for one session, for those that flap. */
const PACE_MS = 5000
/**
 * A session that is down passes through Idle, Connect and further states with each attempt. That is no change: the
 * written state stays until the session has not been in it for this time, which is longer than an attempt.
 */
const ATTEMPT_MS = 30_000
/** How soon changes by others are corrected. */
const RELIST_MS = 60_000
/** The longest pause where the kind is not installed, or may not be written, or frr-k8s writes it. */
const ABSENT_MS = 300_000

/** Keeps one object per session. It polls the sessions while there are any, so it never delays them. */
export class SessionStateWriter implements Task {
  readonly name = 'BGP session states'
  readonly #options: SessionStatesOptions
  readonly #label: string
  /** By VRF and peer, from the last list and our writes since then. Undefined if not known. */
  #existing: Map<string, BGPSessionStateResource> | undefined
  readonly #writtenAt = new Map<string, number>()
  /** When each session was last seen in the state that its object has. */
  readonly #confirmedAt = new Map<string, number>()
  #listedAt = 0
  #absentMs = PACE_MS
  #timer: Timer | undefined
  #state: 'new' | 'running' | 'stopped' = 'new'

  constructor(options: SessionStatesOptions) {
    this.#options = options
    this.#label = labelValue(options.node)
  }

  start(): void {
    void this.#options.loaded.then(() => {
      if (this.#state === 'stopped') return
      this.#state = 'running'
      void this.#look()
    })
  }

  stop(): void {
    this.#state = 'stopped'
    this.#timer?.cancel()
  }

  async #look(): Promise<void> {
    const pause = await this.#pass()
    if (this.#state !== 'running') return
    const { clock, sessions, onPeersChange } = this.#options
    const again = () => void this.#look()
    // A new session gets a moment to come up, because its second write has to wait for PACE_MS.
    const soon = () => {
      this.#timer = withinASecond(clock, again)
    }
    const isIdle = this.#existing?.size === 0 && [...sessions()].length === 0
    if (pause !== undefined) this.#timer = clock.after(pause, again)
    else if (isIdle && onPeersChange !== undefined) this.#timer = atNextEvent(onPeersChange, clock, soon)
    else soon()
  }

  /** Returns how long to wait before the next pass, if that is longer than usual. */
  async #pass(): Promise<number | undefined> {
    const desired = desiredStatuses(this.#options.sessions(), this.#options.node)
    try {
      const existing = await this.#known(desired)
      if (existing === undefined) return ABSENT_MS
      for (const [key, object] of [...existing]) if (!desired.has(key)) await this.#delete(key, object)
      for (const [key, status] of desired) await this.#write(key, status, existing.get(key))
      this.#absentMs = PACE_MS
      this.#options.log.recovered({ op: 'sessionStates' }, 'BGPSessionStates are written again')
      return undefined
    } catch (error) {
      if (!(error instanceof KubeError)) throw error
      this.#existing = undefined
      return this.#failed(error)
    }
  }

  #failed(error: KubeError): number {
    if (error.code !== 'NOT_FOUND' && error.code !== 'FORBIDDEN') {
      this.#options.log.error({ op: 'sessionStates', error, msg: 'failed to write the BGPSessionStates' })
      return PACE_MS
    }
    this.#logNotWritten(error.message)
    const pause = this.#absentMs // short at first: an API server that starts answers 403 until it has read its roles
    this.#absentMs = Math.min(2 * pause, ABSENT_MS)
    return pause
  }

  /** The existing objects of this node. Undefined if frr-k8s writes those of this node. */
  async #known(desired: ReadonlyMap<string, Status>): Promise<Map<string, BGPSessionStateResource> | undefined> {
    const { kube, namespace, clock } = this.#options
    const aged = desired.size > 0 && clock.monotonic() - this.#listedAt >= RELIST_MS
    if (this.#existing !== undefined && !aged) return this.#existing
    const labelSelector = `${NODE_LABEL}=${this.#label}`
    const listed = await kube.list(bgpSessionStates, { namespace, labelSelector })
    this.#listedAt = clock.monotonic()
    this.#existing = undefined
    const ours = listed.filter(({ metadata }) => metadata.labels?.[WRITER_LABEL] === WRITER)
    if (ours.length < listed.length) {
      for (const object of ours) await this.#delete('', object)
      const theirs = listed.filter(object => !ours.includes(object)).map(keyOf)
      this.#logNotWritten(reasonNotWritten(theirs.flatMap(key => desired.get(key)?.peer ?? [])))
      return undefined
    }
    this.#existing = new Map()
    for (const object of ours) {
      const key = keyOf(object)
      if (this.#existing.has(key)) await this.#delete('', object)
      else this.#existing.set(key, object)
    }
    return this.#existing
  }

  async #write(key: string, status: Status, current: BGPSessionStateResource | undefined): Promise<void> {
    const { kube, namespace, owner, clock } = this.#options
    if (current !== undefined && this.#isUpToDate(key, status, current)) return
    const writtenAt = this.#writtenAt.get(key)
    const isTooSoon = writtenAt !== undefined && clock.monotonic() - writtenAt < PACE_MS
    if (isTooSoon && !bringsBfd(status, current)) return
    this.#writtenAt.set(key, clock.monotonic())
    const metadata = { labels: this.#labels(status), ownerReferences: [owner] }
    const name = current?.metadata.name ?? (await this.#create(metadata))
    const ref = { name, namespace }
    if (current !== undefined && !isOwned(current, owner))
      await kube.patch(bgpSessionStates, ref, { type: 'merge', body: { metadata } })
    const written = await kube.patch(bgpSessionStates, ref, { type: 'merge', body: { status } }, 'status')
    this.#existing?.set(key, written)
    this.#confirmedAt.set(key, clock.monotonic())
  }

  #isUpToDate(key: string, status: Status, current: BGPSessionStateResource): boolean {
    const { owner, clock } = this.#options
    const written = current.status?.bgpStatus ?? ''
    if (written === status.bgpStatus) this.#confirmedAt.set(key, clock.monotonic())
    const isStillDown = written !== 'Established' && status.bgpStatus !== 'Established'
    const isRecent = clock.monotonic() - (this.#confirmedAt.get(key) ?? Number.NEGATIVE_INFINITY) < ATTEMPT_MS
    return isAsDesired(current, isStillDown && isRecent ? { ...status, bgpStatus: written } : status, owner)
  }

  async #create(metadata: { labels: Record<string, string>; ownerReferences: OwnerReference[] }): Promise<string> {
    const { kube, namespace, node } = this.#options
    const object = { metadata: { ...metadata, name: '', generateName: `${node}-`, namespace }, spec: {} }
    return (await kube.create(bgpSessionStates, object)).metadata.name
  }

  #labels({ peer, vrf }: Status): Record<string, string> {
    return {
      [NODE_LABEL]: this.#label,
      [PEER_LABEL]: labelValue(peer),
      [VRF_LABEL]: labelValue(vrf),
      [WRITER_LABEL]: WRITER,
    }
  }

  async #delete(key: string, { metadata: { name, namespace } }: BGPSessionStateResource): Promise<void> {
    await this.#options.kube.delete(bgpSessionStates, { name, namespace }).catch(ignoreNotFound)
    this.#existing?.delete(key)
    this.#writtenAt.delete(key)
    this.#confirmedAt.delete(key)
  }

  #logNotWritten(error: string): void {
    this.#options.log.info({ op: 'sessionStates', error, msg: `BGPSessionStates are not written: ${error}` })
  }
}

/** `shared`: peers that both have sessions with, although a router usually accepts only one from each node. */
function reasonNotWritten(shared: readonly string[]): string {
  const msg = 'frr-k8s writes those of this node'
  if (shared.length === 0) return msg
  return (
    `${msg}. It has sessions with ${shared.join(', ')} too: ` +
    'name a router in a BGPPeer or in an FRRConfiguration, not in both'
  )
}

/** By VRF and peer. If one router has two sessions, one that is not established is shown. */
function desiredStatuses(sessions: Iterable<SeenSession>, node: string): Map<string, Status> {
  const desired = new Map<string, Status>()
  for (const session of sessions) {
    const status = statusOf(session, node)
    const key = `${labelValue(status.vrf)} ${labelValue(status.peer)}`
    if ((desired.get(key)?.bgpStatus ?? 'Established') === 'Established') desired.set(key, status)
  }
  return desired
}

function statusOf({ peer: { endpoint, vrf = '' }, status, bfd }: SeenSession, node: string): Status {
  const bfdStatus = bfd === undefined ? 'N/A' : bfd.state === 'up' ? 'Up' : 'Down'
  return { node, peer: peerStatusName(endpoint), vrf, bgpStatus: stateWord(status.state), bfdStatus }
}

/** The peer as BGPSessionStates name it. Labels allow no colons, so IPv6 is written in full with dashes. */
export function peerStatusName(endpoint: Peer['endpoint']): string {
  const { address: text, zone } = splitZone(peerText(endpoint))
  const address = parseAddress(text)
  if (address?.family !== 'ipv6') return text
  const groups = address.value.toString(16).padStart(32, '0').match(/.{4}/g)!.join('-')
  return zone === undefined ? groups : `${groups}.${zone}`
}

function keyOf({ metadata: { labels = {} } }: BGPSessionStateResource): string {
  return `${labels[VRF_LABEL] ?? ''} ${labels[PEER_LABEL] ?? ''}`
}

/**
 * BFD usually comes up a moment after BGP, and until that is written, the session seems to lack it. This happens at
 * most once after each other write, so it needs no pause.
 */
function bringsBfd(desired: Status, current: BGPSessionStateResource | undefined): boolean {
  const { bgpStatus, bfdStatus } = current?.status ?? {}
  return bgpStatus === 'Established' && bfdStatus === 'Down' && desired.bfdStatus === 'Up'
}

function isAsDesired(current: BGPSessionStateResource, desired: Status, owner: OwnerReference): boolean {
  const { status = {} } = current
  const fields = Object.keys(desired) as (keyof Status)[]
  return isOwned(current, owner) && fields.every(field => (status[field] ?? '') === desired[field])
}

function isOwned({ metadata: { ownerReferences = [] } }: BGPSessionStateResource, { uid }: OwnerReference): boolean {
  return ownerReferences.length === 1 && ownerReferences[0]!.uid === uid
}
