/**
 * Memberlist and heartbeats are bound to one address. If the node loses it, the speaker hears no other one, and would
 * take all their addresses on a link that works. So it keeps its last view of them. That is safe even if all nodes lose
 * their addresses at once. It restarts only when that helps: when its Pod has an address that the node has.
 */
import { type PodResource, pods as podType } from '../../../api/kubernetes/index.ts'
import { Subscriptions } from '../../../core/collections/listeners.ts'
import { type Address, formatAddress, parseAddress, sameAddress } from '../../../core/ip/index.ts'
import type { ObjectRef } from '../../../core/kubernetes/object.ts'
import {
  type Clock,
  type EventRecorder,
  eventTarget,
  type Informer,
  type Interfaces,
  type Logger,
  type NetworkInterface,
  SEARCH_MS,
  type Task,
  type Watches,
} from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'
import type { CombinedMembership } from './combined.ts'
import type { Observations } from './view.ts'

export interface BindAddressOptions {
  readonly address: Address
  readonly interfaces: Interfaces
  readonly membership: Pick<CombinedMembership, 'observations' | 'pin'>
  readonly watches: Pick<Watches, 'reconnect'>
  readonly pods: Informer<PodResource>
  readonly pod: ObjectRef & { readonly uid?: string }
  /** `metallbctl diagnose` reads the Pod's events, because port-forward goes to the lost address. */
  readonly recorder: EventRecorder
  /** Ends the process, so that kubelet starts it with the Pod's new address. */
  readonly restart: () => void
  readonly clock: Clock
  readonly log: Logger
}

export class BindAddressWatch implements Task {
  readonly name = 'memberlist address'
  readonly #options: BindAddressOptions
  /** Gives the speakers time to find each other after the address is back. */
  readonly #recovery: Alarm
  readonly #subscriptions = new Subscriptions()
  /** The interface that last had the address. */
  #interface: string | undefined
  /** From the moment when the address or its carrier went. */
  #lastObserved: Observations | undefined
  #isViewFrozen = false
  /** An address that does not come from the Pod's status would be the same after a restart. */
  #isFromPod = false

  constructor(options: BindAddressOptions) {
    this.#options = options
    this.#recovery = new Alarm(options.clock, () => this.#recover())
  }

  get isViewFrozen(): boolean {
    return this.#isViewFrozen
  }

  /** This ends as soon as the address is back: the others then give up what they took over. */
  get isMissing(): boolean {
    return this.#isViewFrozen && !this.#recovery.armed
  }

  /** Of the interface that has the address, or last had it. */
  get lacksCarrier(): boolean {
    return this.#options.interfaces.current().some(({ name, carrier }) => name === this.#interface && !carrier)
  }

  start(): void {
    const { interfaces, pods } = this.#options
    this.#followInterfaces()
    this.#subscriptions.add(
      interfaces.subscribe(() => this.#followInterfaces()),
      pods.subscribe(() => this.#followPod()),
    )
  }

  stop(): void {
    this.#subscriptions.end()
    this.#recovery.set(undefined)
  }

  ready(): true | string {
    return !this.#isViewFrozen || `the node has lost the memberlist address ${formatAddress(this.#options.address)}`
  }

  #followInterfaces(): void {
    const { address, membership, watches, clock } = this.#options
    const holder = this.#interfaceWith(address)
    this.#interface = holder?.name ?? this.#interface
    if (this.#interface === undefined) return
    this.#lastObserved = holder?.carrier ? undefined : (this.#lastObserved ?? membership.observations())
    // Network managers remove addresses with the carrier. On a direct cable that means that the other node is dead.
    if (holder === undefined && !this.lacksCarrier) this.#lose()
    else if (this.#isViewFrozen && !this.#recovery.armed) {
      this.#recovery.set(clock.monotonic() + SEARCH_MS)
      watches.reconnect() // their next attempt may be many seconds away
    }
    this.#followPod()
  }

  #lose(): void {
    const { membership, watches, log, recorder, pod } = this.#options
    this.#recovery.set(undefined)
    if (this.#isViewFrozen) return
    this.#isViewFrozen = true
    membership.pin(this.#lastObserved)
    watches.reconnect() // their connection may have had the same source address
    const msg = `${this.ready()}: this speaker takes no address over, and leaves its own to others that answer`
    log.error({ event: 'memberlistAddressLost', msg })
    recorder.event(eventTarget(podType, pod), 'Warning', 'memberlistAddressLost', msg)
  }

  #recover(): void {
    const { membership, log, recorder, pod } = this.#options
    this.#isViewFrozen = false
    membership.pin(undefined)
    const msg = 'following the other speakers again'
    log.info({ event: 'memberlistAddressRestored', msg })
    recorder.event(eventTarget(podType, pod), 'Normal', 'memberlistAddressRestored', msg)
  }

  #followPod(): void {
    const { address, pods, pod, restart, log } = this.#options
    const podAddress = parseAddress(pods.get(pod)?.status?.podIP ?? '')
    if (podAddress === undefined) return
    this.#isFromPod ||= sameAddress(podAddress, address)
    if (!this.#isFromPod || this.#interfaceWith(address) || !this.#interfaceWith(podAddress)) return
    this.stop()
    const msg = `the node's address changed from ${formatAddress(address)} to ${formatAddress(podAddress)}, restarting`
    log.warn({ event: 'memberlistAddressLost', msg })
    restart()
  }

  #interfaceWith(wanted: Address): NetworkInterface | undefined {
    const links = this.#options.interfaces.current()
    return links.find(({ addresses }) => addresses.some(({ address }) => sameAddress(address, wanted)))
  }
}
