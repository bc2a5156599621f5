/**
 * A node that was cut off has elected itself for the addresses of all others. When it finds them again, it is asked to
 * announce its addresses anew, but on a busy node it may not have given up the wrong ones yet. So after a speaker has
 * joined, such requests wait until the responder has the new table. It ignores them for an address that is gone.
 */
import type { Address } from '../../../core/ip/index.ts'
import type { AddressClaims, GratuitousRepetitions, Members } from '../../../ports/index.ts'

type Responder = Pick<AddressClaims, 'reannounce'> & GratuitousRepetitions

export class PendingGratuitous implements Responder {
  readonly #responder: Responder
  readonly #membership: Members
  /** By the value of the address. */
  readonly #pending = new Map<bigint, Address>()
  #electedAmong: ReadonlySet<string> | undefined

  constructor(responder: Responder, membership: Members) {
    this.#responder = responder
    this.#membership = membership
  }

  reannounce(address: Address): void {
    if (this.#hasNewMember()) this.#pending.set(address.value, address)
    else this.#responder.reannounce(address)
  }

  /** A repetition is left out, because further ones follow. */
  repeat(addresses: readonly Address[]): void {
    if (!this.#hasNewMember()) this.#responder.repeat(addresses)
  }

  /** The responder's table now follows from elections among these members. */
  tableUpdated(members: ReadonlySet<string> | undefined): void {
    this.#electedAmong = members
    if (this.#hasNewMember()) return
    for (const address of this.#pending.values()) this.#responder.reannounce(address)
    this.#pending.clear()
  }

  #hasNewMember(): boolean {
    const before = this.#electedAmong
    const now = this.#membership.members()
    if (before === undefined || now === undefined || now === before) return false
    return [...now].some(node => !before.has(node))
  }
}
