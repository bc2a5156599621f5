import { endianness } from 'node:os'
import { addressKey, type InterfaceChange, type InterfaceTable } from '../../../protocols/node-responder/index.ts'
import { SystemError } from '../ffi.ts'
import { parseNetlink } from './message.ts'
import type { Netlink, NetlinkSocket } from './socket.ts'

const LITTLE = endianness() === 'LE'

/**
 * Updates a table from the kernel's dumps of links and addresses, a part at a time. Notifications that come after the
 * dump began are at least as new as the dump, and take precedence.
 */
export class InterfaceRefresh {
  readonly #netlink: Netlink
  readonly #learn: (change: InterfaceChange) => void
  readonly #known = new Set<string>()
  #what: 'links' | 'addresses' = 'links'
  #socket: NetlinkSocket
  #isInterrupted = false

  /** @throws SystemError */
  constructor(netlink: Netlink, learn: (change: InterfaceChange) => void) {
    this.#netlink = netlink
    this.#learn = learn
    this.#socket = netlink.dump(this.#what)
  }

  /** A notification came during the dump. */
  notice(change: InterfaceChange): void {
    this.#known.add(keyOf(change))
  }

  /** Reads the next part. 'interrupted' if something changed meanwhile, so that the dump may be incomplete. */
  step(): 'more' | 'complete' | 'interrupted' {
    const bytes = this.#socket.receive()
    if (typeof bytes === 'string') return 'interrupted'
    for (const message of parseNetlink(bytes, LITTLE)) {
      if (message.kind === 'error') throw new SystemError(`netlink dump of ${this.#what}`, message.errno)
      if (message.kind === 'interrupted') this.#isInterrupted = true
      else if (message.kind === 'done') return this.#finish()
      else if (!this.#known.has(keyOf(message))) {
        this.#known.add(keyOf(message))
        this.#learn(message)
      }
    }
    return 'more'
  }

  /** After a complete dump: removes what was not in it. */
  sweep(table: InterfaceTable): void {
    for (const removal of [...table.removals()]) if (!this.#known.has(keyOf(removal))) this.#learn(removal)
  }

  close(): void {
    this.#socket.close()
  }

  #finish(): 'more' | 'complete' | 'interrupted' {
    if (this.#isInterrupted) return 'interrupted'
    if (this.#what === 'addresses') return 'complete'
    this.#what = 'addresses'
    this.#socket.close()
    this.#socket = this.#netlink.dump(this.#what)
    return 'more'
  }
}

function keyOf(change: InterfaceChange): string {
  if (change.kind === 'link') return `${change.link.index}`
  if (change.kind === 'link gone') return `${change.index}`
  return `${change.index} ${addressKey(change)}`
}
