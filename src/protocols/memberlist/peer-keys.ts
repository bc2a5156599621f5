import { type Address, formatAddress, sameAddress } from '../../core/ip/index.ts'
import type { Aead } from '../../ports/index.ts'
import type { Keyring } from './envelope/index.ts'
import { MAX_MEMBERS, type Members } from './members.ts'

export interface PeerKeysOptions {
  readonly keyring: () => Keyring | undefined
  readonly members: Pick<Members, 'all'>
  readonly acceptsFirstKey: (meta: Uint8Array) => boolean
}

/** Chooses the key for each peer, because a peer may have only one key of the keyring. */
export class PeerKeys {
  readonly #options: PeerKeysOptions
  /** The key of the last message from each address, the least recent first. */
  readonly #received = new Map<string, Aead>()

  constructor(options: PeerKeysOptions) {
    this.#options = options
  }

  received(from: string, key: Aead): void {
    this.#received.delete(from)
    this.#received.set(from, key)
    if (this.#received.size > MAX_MEMBERS) this.#received.delete(this.#received.keys().next().value!)
  }

  /** The peer's key, or all keys while it is not known. Empty if nothing is encrypted. */
  candidates(address: Address): readonly Aead[] {
    const keyring = this.#options.keyring()
    if (!keyring?.sealOutgoing) return []
    // Two nodes that followed each other's key would keep the old one during a rotation.
    if (this.#acceptsFirstKey(address)) return keyring.keys.slice(0, 1)
    const last = this.#received.get(formatAddress(address))
    return last !== undefined && keyring.keys.includes(last) ? [last] : keyring.keys
  }

  #acceptsFirstKey(peer: Address): boolean {
    const { members, acceptsFirstKey } = this.#options
    // A dead node may have had the address before.
    const records = members.all().filter(({ address }) => sameAddress(address, peer))
    return records.length > 0 && records.every(({ meta }) => acceptsFirstKey(meta))
  }
}
