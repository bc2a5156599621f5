/**
 * When its Node object is deleted, a node loses its addresses to other nodes: its successors. If kubelet registers it
 * again, it gets them back. Gratuitous packets would then reset the clients' connections a second time, so this file
 * remembers with which successor they can stay.
 */
import { type Admitted, type ClusterState, successorOf } from '../../../../core/announcement/index.ts'
import { formatAddress } from '../../../../core/ip/index.ts'
import { Listeners } from '../../../../core/listeners.ts'
import type { Clock } from '../../../../ports/index.ts'
import { Alarm } from '../../../shared/alarm.ts'
import type { Lifecycle } from '../../lifecycle/index.ts'

export interface NodeDeletionOptions {
  readonly node: string
  readonly clock: Clock
  readonly lifecycle: Pick<Lifecycle, 'conduct' | 'subscribe'>
  /** How long after the deletion clients may stay with a successor; 0 for not at all. */
  readonly successorLimitMs: number
}

export class NodeDeletion {
  readonly #options: NodeDeletionOptions
  readonly #alarm: Alarm
  readonly #listeners = new Listeners()
  /** By Service. */
  readonly #lost = new Map<string, { readonly successor: string; readonly addresses: string }>()

  constructor(options: NodeDeletionOptions) {
    this.#options = options
    this.#alarm = new Alarm(options.clock, () => this.#forgetAll())
  }

  /** This node stops announcing the Service, for whatever reason. */
  noteWithdrawal(admitted: Admitted, state: ClusterState): void {
    const { node, clock, lifecycle, successorLimitMs } = this.#options
    if (state.nodes.has(node) || successorLimitMs === 0 || lifecycle.conduct.staleness !== undefined) return
    const successor = successorOf(node, admitted, state)
    if (successor === undefined) return
    this.#lost.set(admitted.service.key, { successor, addresses: addressesOf(admitted) })
    this.#alarm.set(clock.monotonic() + successorLimitMs)
  }

  /** Call it with each decision. Once the successor or an address has changed, clients may be anywhere. */
  review(admitted: Admitted, state: ClusterState): void {
    const lost = this.#lost.get(admitted.service.key)
    if (lost === undefined) return
    const successor = successorOf(this.#options.node, admitted, state)
    if (successor !== lost.successor || addressesOf(admitted) !== lost.addresses)
      this.#lost.delete(admitted.service.key)
  }

  /** The node that has had the Service's clients since the deletion, and is as fit for them as this one. */
  successorFor(service: string): string | undefined {
    return this.#lost.get(service)?.successor
  }

  /** Called when all Services are to be reviewed. */
  subscribe(listener: () => void): () => void {
    const subscriptions = [
      this.#listeners.add(listener),
      // Without the API server, this node would not learn that a successor has lost its endpoints.
      this.#options.lifecycle.subscribe(['staleness'], () => this.#forgetAll()),
    ]
    return () => {
      for (const unsubscribe of subscriptions) unsubscribe()
      this.#alarm.set(undefined)
    }
  }

  #forgetAll(): void {
    if (this.#lost.size === 0) return
    this.#lost.clear()
    this.#listeners.notify()
  }
}

function addressesOf({ addresses }: Admitted): string {
  return addresses.map(formatAddress).join()
}
