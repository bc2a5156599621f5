/** ARP and NDP on all interfaces of a node. The driver owns sockets and clock, and calls `act` when it is due. */
import { macFromBytes } from '../../core/ip/index.ts'
import type { Link, NetworkInterface, NewOwner, Random } from '../../ports/index.ts'
import { ArpProtocol } from '../arp/index.ts'
import type { AnnouncedOn } from '../ethernet/index.ts'
import { NdpProtocol } from '../ndp/index.ts'
import { arpTakeoverMessages, ndpTakeoverMessages, type Speakers } from '../quiet-takeover/index.ts'
import {
  FRAMES_PER_SECOND,
  NeighborResponder,
  type NeighborResponderOptions,
  type ResponderEvent,
} from '../responder/index.ts'
import { ClaimCounter } from './claims.ts'
import { FormerAddresses } from './former-addresses.ts'
import type { InterfaceChange } from './interface-table.ts'
import { LineLimit } from './line-limit.ts'
import {
  type AnnouncementTiming,
  announcedAddressesOf,
  type FromWorker,
  isIPv4,
  isIPv6,
  type Key,
  type Row,
  type TableChange,
  type ToWorker,
} from './messages.ts'
import { type Protocol, responderLogLine } from './responder-log.ts'
import { Scans } from './scans.ts'
import { SilentLinks } from './silent-links.ts'

/** The longest sleep during a takeover or a release, whose time limits have no timers of their own. */
const BUSY_SLEEP_MS = 50
/** Interfaces that could not be opened are tried again. */
const RETRY_MS = 5000
/** How many gratuitous packets are sent before requests are read again. */
const ANNOUNCE = 8
/** How many changes of interfaces are sent to the main thread before requests are read again. */
const CHANGES = 200
const LINES_PER_SECOND = 100
/** How long new owners have to request addresses when this speaker stops. */
const RELEASE_MS = 1000
/** How long they have to ask on further interfaces, once each address was released on one. */
const OTHER_INTERFACES_MS = 50
/** If this thread has stood still for so long, other nodes may have taken its addresses. */
const PAUSE_MS = 400
/** A thread that is often late lacks a processor. If it dropped its requests each time, it would answer none. */
const MIN_BETWEEN_PAUSES_MS = 5000

type Sockets<K, L extends Link> = Pick<NeighborResponderOptions<K, L>, 'open' | 'watch' | 'unwatch'>

export interface NodeResponderOptions<Arp extends Link, Ndp extends Link> extends AnnouncementTiming {
  readonly arp: Sockets<number, Arp>
  readonly ndp: Sockets<bigint, Ndp>
  /** Called with all open sockets when they may have changed. */
  readonly socketsChanged: (sockets: OpenSocket<Arp | Ndp>[]) => void
  /** Sends a message to the main thread. */
  readonly post: (message: FromWorker) => void
  readonly excluded: (name: string) => boolean
  readonly counts: Uint32Array
  readonly verbose: boolean
  readonly speakers: Speakers | undefined
  readonly random: Random
}

export interface OpenSocket<L extends Link> {
  readonly socket: L
  /** Handles a frame that was read from the socket. */
  readonly receive: (frame: Uint8Array, length: number) => void
}

export class NodeResponder<Arp extends Link, Ndp extends Link> {
  readonly #options: NodeResponderOptions<Arp, Ndp>
  readonly #arp: NeighborResponder<number, Arp>
  readonly #ndp: NeighborResponder<bigint, Ndp>
  readonly #responders: readonly (NeighborResponder<number, Arp> | NeighborResponder<bigint, Ndp>)[]
  readonly #limit = new LineLimit(LINES_PER_SECOND)
  readonly #claims = new ClaimCounter(LINES_PER_SECOND)
  readonly #silent = new SilentLinks()
  readonly #protocols = { arp: new ArpProtocol(), ndp: new NdpProtocol() }
  readonly #scans = new Scans((link, key, size, asks) =>
    isIPv4(key) ? this.#arp.request(link, key, size, asks) : this.#ndp.request(link, key, size, asks),
  )
  readonly #former = new FormerAddresses({
    scans: this.#scans,
    rows: () => [...this.#arp.addresses, ...this.#ndp.addresses],
    setRows: rows => this.#setRows(rows, [], this.#nowMs),
    scanned: scan => this.#options.post({ kind: 'linkScanned', scan }),
  })
  /** Changes of interfaces that the main thread has not got yet. */
  #unsentChanges: readonly InterfaceChange[] = []
  readonly #newOwners: NewOwner<Key>[] = []
  #nowMs = 0
  #pausedMs = -Infinity
  #retryAt = Infinity
  #releasedAt = Infinity
  #releaseUntil = Infinity

  constructor(options: NodeResponderOptions<Arp, Ndp>) {
    this.#options = options
    const { excluded, counts, verbose, speakers, random, refreshMs = 0, arpFramesPerSecond } = options
    const newOwnerHeard = (heard: NewOwner<Key>) => void this.#newOwners.push(heard)
    const common = { excluded, counts, verbose, refreshMs, random, speakers, newOwnerHeard }
    this.#arp = new NeighborResponder<number, Arp>({
      ...common,
      ...options.arp,
      protocol: this.#protocols.arp,
      takeoverMessages: arpTakeoverMessages,
      framesPerSecond: arpFramesPerSecond ?? FRAMES_PER_SECOND,
      limitsGratuitous: arpFramesPerSecond !== undefined,
      report: event => this.#report('ARP', event),
    })
    this.#ndp = new NeighborResponder<bigint, Ndp>({
      ...common,
      ...options.ndp,
      protocol: this.#protocols.ndp,
      takeoverMessages: ndpTakeoverMessages,
      report: event => this.#report('NDP', event),
    })
    this.#responders = [this.#arp, this.#ndp]
  }

  /**
   * Call it after a sleep, before frames are received. `lateMs` is by how much the thread has overslept. Returns
   * whether that was a pause, whose requests are dropped.
   */
  setTime(now: number, lateMs = 0): boolean {
    this.#nowMs = now
    this.#arp.setTime(now)
    this.#ndp.setTime(now)
    if (lateMs < PAUSE_MS || now - this.#pausedMs < MIN_BETWEEN_PAUSES_MS) return false
    this.#pausedMs = now
    for (const responder of this.#responders) responder.dropBacklog()
    return true
  }

  /** `changes` lead from the previous interfaces to these. */
  setInterfaces(interfaces: readonly NetworkInterface[], changes: readonly InterfaceChange[], now: number): void {
    this.#nowMs = now
    for (const responder of this.#responders) responder.setInterfaces(interfaces, now)
    this.#socketsChanged()
    this.#queue(this.#silent.mark(changes, now))
  }

  handle(message: ToWorker, now: number): void {
    const { post } = this.#options
    switch (message.kind) {
      case 'reannounce':
        if (isIPv4(message.key)) this.#arp.reannounce(message.key, now)
        else this.#ndp.reannounce(message.key, now)
        break
      case 'repeat':
        this.#repeat(message.keys, now)
        break
      case 'probe': {
        const { family, link, frame } = message
        const responder = family === 'ipv4' ? this.#arp : this.#ndp
        responder.sendProbe({ link, frame, done: isSent => post({ kind: 'probed', family, isSent }) })
        break
      }
      case 'scan':
        this.#scans.start(message.link, message.keys, message.mode, result =>
          post({ kind: 'scanned', id: message.id, result }),
        )
        break
      case 'release':
        this.#release(now)
        break
      case 'change':
        this.#change(message.change, now)
        if (message.id !== undefined) post({ kind: 'applied', id: message.id })
    }
  }

  /** Does what is due. Call it also after any input. */
  act(now: number): void {
    this.#nowMs = now
    if (now >= this.#silent.nextMs) this.#queue(this.#silent.over(now))
    if (this.#unsentChanges.length > 0) this.#sendInterfaces()
    if (this.#newOwners.length > 0) this.#options.post({ kind: 'newOwners', heard: this.#newOwners.splice(0) })
    if (now >= this.#retryAt) this.#retry(now)
    this.#arp.announce(now, ANNOUNCE)
    this.#ndp.announce(now, ANNOUNCE)
    if (now >= this.#scans.nextMs) this.#scans.act(now)
    if (this.#releaseUntil < Infinity) this.#followRelease(now)
  }

  /** When `act` is due if nothing arrives; Infinity for never. */
  nextMs(now: number): number {
    if (this.#unsentChanges.length > 0) return now
    const isBusy = this.#arp.needsPolling || this.#ndp.needsPolling || this.#releaseUntil < Infinity
    const responders = Math.min(this.#arp.nextAt() ?? Infinity, this.#ndp.nextAt() ?? Infinity)
    const links = Math.min(this.#silent.nextMs, Math.max(now, this.#scans.nextMs))
    return Math.min(responders, links, this.#retryAt, isBusy ? now + BUSY_SLEEP_MS : Infinity)
  }

  sendCounts(): void {
    this.#options.post({ kind: 'counted', ignored: this.#responders.flatMap(responder => responder.takeIgnored()) })
  }

  close(): void {
    for (const responder of this.#responders) responder.close()
  }

  #queue(changes: readonly InterfaceChange[]): void {
    this.#former.follow(changes)
    this.#unsentChanges = this.#unsentChanges.concat(changes)
  }

  #retry(now: number): void {
    this.#retryAt = Infinity
    for (const responder of this.#responders) responder.retry(now)
    this.#socketsChanged()
  }

  #socketsChanged(): void {
    this.#noteFailures()
    const sockets = this.#responders.flatMap(responder =>
      [...responder.links].map(
        ([index, socket]): OpenSocket<Arp | Ndp> => ({
          socket,
          receive: (frame, length) => {
            responder.receive(index, frame, length)
            if (!this.#scans.isEmpty) this.#noteAnswer(index, frame, length)
            if (!this.#silent.isEmpty) this.#queue(this.#silent.received(index, frame))
          },
        }),
      ),
    )
    this.#options.socketsChanged(sockets)
  }

  #noteAnswer(link: number, frame: Uint8Array, length: number): void {
    const { arp, ndp } = this.#protocols
    const reply = arp.readReply(frame, length) ?? ndp.readReply(frame, length)
    if (reply === undefined) return
    // The Ethernet source is the host that answers. An interim owner names another one.
    this.#scans.noteAnswer(link, reply.target, macFromBytes(frame, 6))
  }

  #change(change: TableChange, now: number): void {
    const targets = change.previousOwners
    this.#arp.takeovers.setPreviousOwners(new Map(targets.map(([node, keys]) => [node, keys.filter(isIPv4)])))
    this.#ndp.takeovers.setPreviousOwners(new Map(targets.map(([node, keys]) => [node, keys.filter(isIPv6)])))
    for (const key of change.handedOver.filter(isIPv4)) this.#arp.handOver(key, now)
    for (const key of change.handedOver.filter(isIPv6)) this.#ndp.handOver(key, now)
    const removed = new Set(change.removed).difference(new Set(change.handedOver))
    this.#setRows(this.#former.amend(announcedAddressesOf(change)), [...removed], now)
  }

  #setRows(rows: readonly Row[], removed: readonly Key[], now: number): void {
    const ipv4 = rows.filter((entry): entry is [number, AnnouncedOn] => isIPv4(entry[0]))
    const ipv6 = rows.filter((entry): entry is [bigint, AnnouncedOn] => isIPv6(entry[0]))
    this.#arp.change(ipv4, removed.filter(isIPv4), now)
    this.#ndp.change(ipv6, removed.filter(isIPv6), now)
    this.#noteFailures()
  }

  #repeat(keys: readonly Key[], now: number): void {
    this.#arp.repeat(keys.filter(isIPv4), now)
    this.#ndp.repeat(keys.filter(isIPv6), now)
  }

  #release(now: number): void {
    for (const responder of this.#responders) responder.takeovers.releaseAll()
    this.#releaseUntil = now + RELEASE_MS
    this.#options.post({ kind: 'releasing' })
  }

  #followRelease(now: number): void {
    if (this.#releasedAt === Infinity && this.#responders.every(responder => responder.takeovers.hasReleasedAll))
      this.#releasedAt = now + OTHER_INTERFACES_MS
    if (now < Math.min(this.#releasedAt, this.#releaseUntil)) return
    this.#releaseUntil = Infinity
    this.#options.post({ kind: 'released' })
  }

  #sendInterfaces(): void {
    const changes = this.#unsentChanges.slice(0, CHANGES)
    this.#unsentChanges = this.#unsentChanges.slice(CHANGES)
    this.#options.post({ kind: 'interfaces', changes, isLast: this.#unsentChanges.length === 0 })
  }

  #noteFailures(): void {
    const failed = this.#responders.some(responder => responder.failed)
    this.#retryAt = failed ? Math.min(this.#retryAt, this.#nowMs + RETRY_MS) : Infinity
  }

  #report(protocol: Protocol, event: ResponderEvent): void {
    if (event.kind === 'suppressionEnded' && !this.#responders.some(one => one.takeovers.isChecking(event.node)))
      this.#options.post({ kind: 'previousOwnerLost', node: event.node })
    if (event.kind === 'conflict') {
      const claim = this.#claims.count(event.packet, this.#nowMs)
      if (claim !== undefined) this.#options.post({ kind: 'claim', claim })
    } else {
      const suppressed = this.#limit.pass(this.#nowMs)
      if (suppressed === undefined) return
      const { level, fields } = responderLogLine(protocol, event)
      this.#options.post({ kind: 'log', level, fields: suppressed > 0 ? { ...fields, suppressed } : fields })
    }
  }
}
