/** Gathers the facts for `step`, and turns what the responder, membership, lifecycle and agent report into events. */
import type { NodeReport } from '../../../../core/announcement/index.ts'
import { Subscriptions } from '../../../../core/collections/listeners.ts'
import { memoizedByName } from '../../../../core/collections/memoized.ts'
import { type Address, type Mac, parseAddress } from '../../../../core/ip/index.ts'
import {
  type AddressClaims,
  type Clock,
  type Interfaces,
  type Layer2Responder,
  type LinkScan,
  type Logger,
  type Membership,
  sleep,
  type Watches,
} from '../../../../ports/index.ts'
import type { NodeAgent } from '../../forwarding/index.ts'
import type { Lifecycle } from '../../lifecycle/index.ts'
import { facesClients } from '../local-links.ts'
import { DURATIONS } from './durations.ts'
import { type Event, type Facts, NO_NODES, type PreviousOwners } from './state.ts'

export interface ObserverOptions {
  readonly node: string
  readonly responder: Pick<Layer2Responder, 'onNewOwners' | 'onLinkScanned'> & Pick<AddressClaims, 'onClaim'>
  readonly membership: Membership
  readonly lifecycle: Pick<Lifecycle, 'conduct' | 'subscribe' | 'send'>
  readonly interfaces: Interfaces
  readonly watches: Pick<Watches, 'roundTrip'>
  /** Absent if connections are not kept. A node then has nothing to wait for. */
  readonly agent?: Pick<NodeAgent, 'request' | 'changes' | keyof Facts['agent']>
  readonly previousOwnersOf: (services: readonly string[]) => PreviousOwners
  readonly clock: Clock
  readonly log: Logger
}

interface Send {
  toAll(event: Event): void
  toWaiting(event: Event): void
  toAddress(address: Address, event: Event): void
}

const NO_AGENT: Facts['agent'] = { nextRequest: 0, confirmed: 0, isSilent: false }

const othersKeeping = memoizedByName(
  (self, reports: ReadonlyMap<string, NodeReport>) =>
    new Set([...reports.keys()].filter(node => node !== self && reports.get(node)!.keepsConnections)),
)

export class Observer {
  /** The controller records owners (`--no-fail-back`). */
  hasSeenRecord = false
  readonly #options: ObserverOptions
  readonly #send: Send
  readonly #subscriptions = new Subscriptions()
  #pausedLinks: readonly string[] = []
  /** The paused links that have not got their carrier back. */
  #downLinks = new Set<string>()
  #cutOffMs = -Infinity
  #reunionMs = -Infinity
  #reachedApiMs = -Infinity
  /** How many checks of the API server were requested since the running one began, with that one. */
  #apiChecks = 0

  constructor(options: ObserverOptions, send: Send) {
    this.#options = options
    this.#send = send
  }

  start(): void {
    const { responder, membership, lifecycle, interfaces, agent, clock } = this.#options
    this.#subscriptions.add(
      responder.onClaim(claim => this.#claimed(parseAddress(claim.ip)!, claim.mac, claim.interface)),
      responder.onLinkScanned(scan => this.#linkScanned(scan)),
      responder.onNewOwners(heard => {
        for (const { address, interface: link } of heard)
          if (facesClients(interfaces, link, address)) this.#send.toAddress(address, { kind: 'new owner announced' })
      }),
      membership.subscribe(({ kind, node }) => {
        if (kind === 'NodeLeave')
          this.#send.toWaiting({
            kind: 'speaker left',
            speaker: node,
            isSilent: membership.livenessOf(node) !== 'left',
          })
        void this.#checkApi()
      }),
      membership.onReunion?.(who => {
        if (who === 'all speakers') this.#reunionMs = clock.monotonic()
      }),
      lifecycle.subscribe(['isCutOff'], () => {
        this.#cutOffMs = clock.monotonic()
      }),
      interfaces.subscribe(() => this.#pauseLinks()),
      lifecycle.subscribe(['pausedLinks'], () => this.#pauseLinks()),
      lifecycle.subscribe(['name', 'isBehind', 'staleness', 'mayTakeUnanswered'], () =>
        this.#send.toAll({ kind: 'look' }),
      ),
      lifecycle.subscribe(['name'], () => void this.#checkApi()),
      agent?.changes.add(() => this.#send.toWaiting({ kind: 'look' })),
    )
  }

  stop(): void {
    this.#subscriptions.end()
  }

  facts(services: readonly string[]): Facts {
    const { node, membership, lifecycle, agent, previousOwnersOf, clock } = this.#options
    const { previousOwners, previousMacs } = previousOwnersOf(services)
    const members = membership.members()
    return {
      node,
      nowMs: clock.monotonic(),
      conduct: lifecycle.conduct,
      pausedLinks: this.#pausedLinks,
      previousOwners,
      previousMacs,
      agent: agent ?? NO_AGENT,
      nodesKeeping: agent ? members && othersKeeping(node, membership.reports()) : NO_NODES,
      keepsConnections: membership.reports().get(node)?.keepsConnections === true,
      members,
      isStarting: other => membership.starting?.().has(other) === true,
      isIsolated: other => membership.isolated?.().has(other) === true,
      cutOffMs: lifecycle.conduct.isCutOff ? Infinity : this.#cutOffMs,
      reunionMs: this.#reunionMs,
      reachedApiMs: this.#reachedApiMs,
    }
  }

  /** Without its memberlist address, this node cannot learn of new speakers. So any unknown MAC counts as one. */
  readonly speakerOf = (mac: Mac): string | undefined => {
    const { node, membership, lifecycle } = this.#options
    const speaker = membership.speakerOf?.(mac) ?? (lifecycle.conduct.isolation.fromAddress ? mac : undefined)
    return speaker === node ? undefined : speaker
  }

  /**
   * Call it after all Services were decided, with the links that were paused when that began. While it was cut off,
   * this node has elected itself for addresses that it must give up before a link resumes.
   */
  resumeLinksExcept(paused: readonly string[]): void {
    const { lifecycle, agent } = this.#options
    const stays = (link: string) => paused.includes(link) || lifecycle.conduct.pausedLinks.includes(link)
    const resumed = this.#pausedLinks.filter(link => !stays(link))
    if (resumed.length === 0) return
    this.#pausedLinks = this.#pausedLinks.filter(stays)
    agent?.request('return')
    for (const link of resumed) this.#send.toAll({ kind: 'link resumed', link })
  }

  #pauseLinks(): void {
    const { lifecycle, interfaces } = this.#options
    const paused = new Set(lifecycle.conduct.pausedLinks)
    const down = paused.difference(new Set(interfaces.current().flatMap(({ name, carrier }) => (carrier ? name : []))))
    const lost = paused.difference(new Set(this.#pausedLinks)).union(down.difference(this.#downLinks))
    this.#downLinks = down
    this.#pausedLinks = [...paused.union(new Set(this.#pausedLinks))]
    for (const link of lost) this.#send.toAll({ kind: 'link paused', link })
  }

  #claimed(address: Address, mac: Mac, link: string): void {
    const speaker = this.speakerOf(mac)
    if (speaker !== undefined && facesClients(this.#options.interfaces, link, address))
      this.#send.toAddress(address, { kind: 'claimed', speaker, link })
  }

  #linkScanned({ interface: link, addresses, result }: LinkScan<Address>): void {
    const unanswered = addresses.filter((_, index) => result[index]?.length === 0)
    for (const address of unanswered) this.#send.toAddress(address, { kind: 'link unanswered', link })
    for (const [index, macs = []] of result.entries())
      for (const mac of macs) this.#claimed(addresses[index]!, mac, link)
    const msg = 'the link is back: announcing the service IPs that no other node has taken'
    if (unanswered.length > 0)
      this.#options.log.info({ event: 'linkResumed', interface: link, addresses: unanswered.length, msg })
  }

  /** After a change among the speakers, the others may elect this node by a record that it has missed. */
  async #checkApi(): Promise<void> {
    const { lifecycle, watches, clock } = this.#options
    if (!this.hasSeenRecord || this.#apiChecks++ > 0) return
    const takeover = sleep(clock, DURATIONS.takeover)
    const reachesApi = !lifecycle.conduct.isBehind && (await Promise.race([watches.roundTrip(), takeover]))
    await takeover
    if (reachesApi) this.#reachedApiMs = clock.monotonic()
    else this.#send.toAll({ kind: 'speakers changed without API' })
    const isRequestedAgain = this.#apiChecks > 1
    this.#apiChecks = 0
    if (isRequestedAgain) await this.#checkApi()
  }
}
