/** A speaker that starts asks the interim owners to release its addresses, so that each request gets one answer. */
import { type Admitted, type ClusterState, PreviousOwnerPlanner } from '../../../core/announcement/index.ts'
import type { Lifecycle } from '../lifecycle/index.ts'
import type { ClientTracker } from './clients/index.ts'

export interface ReclaimOptions {
  readonly node: string
  readonly clients: Pick<ClientTracker, 'report'>
  readonly lifecycle: Pick<Lifecycle, 'conduct' | 'send'>
  /** `--quiet-takeover`. With 0 there are no interim owners. */
  readonly quietMs: number
}

export class Reclaims {
  readonly #options: ReclaimOptions
  /** By Service: the node that answered while the speaker of this one was absent. */
  readonly #interimOwners = new Map<string, string>()

  constructor(options: ReclaimOptions) {
    this.#options = options
  }

  /** This node begins to announce the Service. */
  won(admitted: Admitted, state: ClusterState): void {
    const { node: self, clients, lifecycle, quietMs } = this.#options
    if (quietMs === 0 || !lifecycle.conduct.reclaims) return
    const node = new PreviousOwnerPlanner(state).interimOwnerOf(self, admitted)
    if (node === undefined) return
    if (!lifecycle.conduct.awaitsRelease) lifecycle.send('reclaim')
    this.#interimOwners.set(admitted.service.key, node)
    clients.report.add({ event: 'quietTakeover', node, msg: `took back from ${node}` })
  }

  /** All Services have been decided for this state. */
  finish({ held }: ClusterState): void {
    const { lifecycle, node } = this.#options
    if (lifecycle.conduct.reclaims && !held?.has(node)) lifecycle.send('reclaimed all')
  }

  interimOwnerOf(service: string): string | undefined {
    return this.#interimOwners.get(service)
  }

  /** Returns whether the Service had an interim owner. */
  forget(service: string): boolean {
    return this.#interimOwners.delete(service)
  }
}
