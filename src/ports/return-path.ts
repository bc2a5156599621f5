/**
 * The kernel's part of the return path: connection marks and policy routing. Every method throws if the kernel refuses.
 */
import type { Address } from '../core/ip/index.ts'
import type { ForeignUse, NetworkState, ReturnPaths } from '../core/return-path/index.ts'

export interface ReturnPathKernel {
  /** What other programs use. Slow, because it reads every firewall rule of the node. */
  foreignUses(): ForeignUse[]
  read(): NetworkState
  /** Whether senders or interfaces have changed since `read`. Cheap. */
  hasChanged(): boolean
  /**
   * Replaces what is installed, also by an earlier process. Returns a sentence for each route or rule that was refused.
   */
  install(paths: ReturnPaths, addresses: readonly Address[]): string[]
  /** Changes only the addresses, after `install`. */
  setAddresses(addresses: readonly Address[]): void
  /** Removes everything that this or an earlier process installed. */
  remove(): void
}
