/** The receiving sockets, shared by sessions: opened with the first session that needs one, closed with the last. */
import type { LivenessTarget } from '../../../ports/index.ts'
import { SystemError } from '../ffi.ts'
import { BfdReceiver, type ReceiveKey } from './sockets.ts'

export class BfdReceivers {
  readonly #open = new Map<string, BfdReceiver>()
  readonly #failed: (key: ReceiveKey, error: SystemError) => void
  readonly #takesPorts: boolean

  constructor(failed: (key: ReceiveKey, error: SystemError) => void, takesPorts = false) {
    this.#takesPorts = takesPorts
    this.#failed = failed
  }

  list(): readonly BfdReceiver[] {
    return [...this.#open.values()]
  }

  /** Opens and closes sockets to match the sessions. Returns false if one could not be opened. */
  provide(targets: Iterable<LivenessTarget>): boolean {
    const desired = new Map([...targets].map(target => [nameOf(keyOf(target)), keyOf(target)]))
    for (const [name, receiver] of this.#open)
      if (!desired.has(name)) {
        receiver.close()
        this.#open.delete(name)
      }
    return [...desired].map(([name, key]) => this.#open.has(name) || this.#add(name, key)).every(open => open)
  }

  close(): void {
    for (const receiver of this.#open.values()) receiver.close()
  }

  /**
   * Our sockets share a port only while one is bound. If it stayed shared, another program could bind it and get our
   * packets.
   */
  #add(name: string, key: ReceiveKey): boolean {
    const others = this.list().filter(
      ({ key: { family, multihop } }) => family === key.family && multihop === key.multihop,
    )
    try {
      for (const other of others) other.sharePort(true)
      this.#open.set(name, new BfdReceiver(key, this.#takesPorts))
      return true
    } catch (error) {
      if (!(error instanceof SystemError)) throw error
      this.#failed(key, error)
      return false
    } finally {
      for (const other of others) other.sharePort(false)
    }
  }
}

function keyOf({ peer, multihop, interface: device }: LivenessTarget): ReceiveKey {
  return { family: peer.family, multihop, device }
}

function nameOf({ family, multihop, device = '' }: ReceiveKey): string {
  return `${family} ${multihop} ${device}`
}
