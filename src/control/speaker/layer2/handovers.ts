/**
 * The rule for every hand-over between living nodes: make before break. The node that gains an address waits until its
 * node agent passes the other node's connections on. The node that loses it answers until it hears the new owner.
 */
import type { HandoverCause, ServiceResource } from '../../../api/index.ts'
import type { Layer2Decision } from '../../../core/announcement/index.ts'
import { Listeners } from '../../../core/collections/listeners.ts'
import type { Address } from '../../../core/ip/index.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import { type Clock, HANDOVER_MS, type Informer, type Task, type Timer } from '../../../ports/index.ts'
import type { UpdateAgentRules } from '../forwarding/index.ts'
import type { PendingGratuitous } from './pending-gratuitous.ts'

export interface HandoverOptions {
  /** Absent if connections are not kept. A node then has nothing to wait for. */
  readonly updateAgentRules?: UpdateAgentRules | undefined
  readonly gratuitous: Pick<PendingGratuitous, 'reannounce'>
  readonly services: Pick<Informer<ServiceResource>, 'subscribe'>
  readonly clock: Clock
}

export class Handovers implements Task {
  readonly name = 'hand-overs'
  /** Called when a wait has ended, so that the responder's table has to be written again. */
  readonly listeners = new Listeners()
  readonly #options: HandoverOptions
  /** By Service: the nodes of which one has won its last election. */
  readonly #owners = new Map<string, ReadonlySet<string>>()
  /** The Services and interfaces that wait for the agent, each with its latest request. */
  readonly #waiting = new Map<string, Promise<void>>()
  readonly #handedOver = new Map<bigint, { readonly address: Address; readonly timer: Timer }>()
  #isStopped = false

  constructor(options: HandoverOptions) {
    this.#options = options
    options.services.subscribe(({ kind, object }) => {
      if (kind === 'deleted') this.#owners.delete(objectKey(object.metadata))
    })
  }

  /** `addresses` are those for which this node has answered until now. */
  lost(service: string, { ownerAmong, mayHandOver }: Layer2Decision, addresses: readonly Address[]): void {
    if (mayHandOver) for (const address of addresses) this.#handOver(address)
    if (this.#options.updateAgentRules && ownerAmong !== undefined) this.#owners.set(service, ownerAmong)
    else this.#owners.delete(service)
  }

  /** If the former owner may have died or lost its endpoints, nobody serves the clients. Then there is no wait. */
  won(service: string, { candidates }: Layer2Decision): void {
    if (this.#owners.get(service)?.isSubsetOf(candidates)) void this.#wait(service, 'move')
    this.#owners.delete(service)
  }

  /** The speaker has caught up after the return of this interface's carrier. */
  linkReturned(name: string): void {
    void this.#wait(name, 'return')
  }

  /** Gratuitous packets for an address that this node has kept may take clients from another node too. */
  reannounce(address: Address): void {
    const { updateAgentRules, gratuitous } = this.#options
    if (updateAgentRules === undefined) gratuitous.reannounce(address)
    else void updateAgentRules('move').then(() => gratuitous.reannounce(address))
  }

  isWaiting(serviceOrInterface: string): boolean {
    return this.#waiting.has(serviceOrInterface)
  }

  /** The addresses that the responder goes on answering for, although they have left its table. */
  handedOver(): Address[] {
    return [...this.#handedOver.values()].map(({ address }) => address)
  }

  start(): void {}

  stop(): void {
    this.#isStopped = true
    for (const { timer } of this.#handedOver.values()) timer.cancel()
  }

  #handOver(address: Address): void {
    if (this.#isStopped) return
    this.#handedOver.get(address.value)?.timer.cancel()
    const timer = this.#options.clock.after(HANDOVER_MS.answers, () => {
      this.#handedOver.delete(address.value)
      this.listeners.notify()
    })
    this.#handedOver.set(address.value, { address, timer })
  }

  async #wait(key: string, cause: HandoverCause): Promise<void> {
    const request = this.#options.updateAgentRules?.(cause)
    if (request === undefined) return
    this.#waiting.set(key, request)
    await request
    if (this.#waiting.get(key) !== request) return
    this.#waiting.delete(key)
    this.listeners.notify()
  }
}
