/**
 * Changes the keys of a running speaker. Each kubelet updates the mounted Secret at another time, and speakers that
 * cannot read each other's packets announce the same addresses. So a new key is accepted at once, but sent with only
 * when all speakers can have it, and a removed key is accepted until all have stopped sending with it.
 */
import type { Clock, Logger } from '../../../ports/index.ts'
import { Alarm } from '../../shared/alarm.ts'

/** The time within which all kubelets have updated the Secret. By default they do so every 60 to 90 s. */
const SPREAD_MS = 120_000

export interface KeyChangeOptions {
  /** The keys in the Secret at the start, the one to send with first. */
  readonly secrets: readonly Uint8Array[]
  /** Called with the keys to accept, the one to send with first. */
  readonly apply: (secrets: readonly Uint8Array[]) => void
  readonly clock: Clock
  readonly log: Logger
}

interface Key {
  readonly secret: Uint8Array
  /** From when all speakers have it. */
  readonly spreadAt: number
}

export class KeyChange {
  readonly #options: KeyChangeOptions
  readonly #log: Logger
  readonly #switch: Alarm
  readonly #expiry: Alarm
  /** As in the Secret. */
  #current: readonly Key[]
  #removed: readonly Key[] = []
  #sending: Key

  constructor(options: KeyChangeOptions) {
    this.#options = options
    this.#log = options.log.with({ op: 'memberlistKeys' })
    this.#current = options.secrets.map(secret => ({ secret, spreadAt: 0 }))
    this.#sending = this.#current[0]!
    this.#switch = new Alarm(options.clock, () => this.#sendWithFirst())
    this.#expiry = new Alarm(options.clock, () => this.#dropRemoved())
  }

  /** The Secret has these keys now, at least one. */
  set(secrets: readonly Uint8Array[]): void {
    const now = this.#options.clock.monotonic()
    const before = this.#current
    const known = (secret: Uint8Array) => before.find(key => key.secret.join() === secret.join())
    this.#current = secrets.map(secret => known(secret) ?? { secret, spreadAt: now + SPREAD_MS })
    if (this.#current.length === before.length && this.#current.every((key, index) => key === before[index])) return
    this.#removed = [...this.#removed, ...before.filter(key => !this.#current.includes(key))]
    const first = this.#current[0]!
    this.#switch.set(first === this.#sending ? undefined : first.spreadAt)
    // The last speaker sees this change SPREAD_MS from now, and then sends with its old key for as long again.
    if (this.#removed.length > 0) this.#expiry.set(now + 2 * SPREAD_MS)
    this.#apply('the keys have changed, accepting the old and the new ones')
  }

  stop(): void {
    this.#switch.set(undefined)
    this.#expiry.set(undefined)
  }

  #sendWithFirst(): void {
    this.#sending = this.#current[0]!
    this.#apply('sending with the new key')
  }

  #dropRemoved(): void {
    this.#removed = []
    this.#apply('no longer accepting the removed keys')
  }

  #apply(msg: string): void {
    const keys = new Set([this.#sending, ...this.#current, ...this.#removed])
    this.#options.apply([...keys].map(({ secret }) => secret))
    this.#log.info({ msg })
  }
}
