/** What the main thread and the layer 2 thread share about one connection whose keepalives both may send. */

export const SLOT_BYTES = 72
/** The length of a BGP KEEPALIVE (RFC 4271 section 4.4). */
const MESSAGE_BYTES = 19

/** Who may use the slot and write to the connection. The main thread also holds the slots that have no connection. */
const HOLDER = { mainThread: 0, nobody: 1, layer2Thread: 2 } as const
const FIELD = { fd: 0, intervalMs: 1, dueMs: 2, sentMs: 3, cpuLimitMs: 4 } as const
type Field = keyof typeof FIELD

/**
 * Its fields: `dueMs` is when the layer 2 thread steps in, and `sentMs` when it last did. It stops doing so when the
 * main thread has used `cpuLimitMs` of CPU time since the start of the process.
 */
export class Slot {
  readonly message: Uint8Array
  readonly #holder: Int32Array
  readonly #fields: Float64Array

  constructor(memory: SharedArrayBuffer, index: number) {
    const start = index * SLOT_BYTES
    this.#holder = new Int32Array(memory, start, 1)
    this.#fields = new Float64Array(memory, start + 8, Object.keys(FIELD).length)
    this.message = new Uint8Array(memory, start + 8 + this.#fields.byteLength, MESSAGE_BYTES)
  }

  get isUnlocked(): boolean {
    return Atomics.load(this.#holder, 0) === HOLDER.nobody
  }

  /**
   * The interval during a shortage of CPU time, in which the layer 2 thread too may run only every few seconds. It is
   * at least a second (RFC 4271 section 4.4).
   */
  get shortIntervalMs(): number {
    return Math.max(1000, this.get('intervalMs') / 3)
  }

  get(field: Field): number {
    return this.#fields[FIELD[field]]!
  }

  set(field: Field, value: number): void {
    this.#fields[FIELD[field]] = value
  }

  /** Waits while the layer 2 thread sends. No effect if the main thread has the lock. */
  lockForMainThread(): void {
    while (Atomics.compareExchange(this.#holder, 0, HOLDER.nobody, HOLDER.mainThread) === HOLDER.layer2Thread)
      Atomics.wait(this.#holder, 0, HOLDER.layer2Thread)
  }

  /** Never waits. Returns whether it got the lock. */
  lockForLayer2Thread(): boolean {
    return Atomics.compareExchange(this.#holder, 0, HOLDER.nobody, HOLDER.layer2Thread) === HOLDER.nobody
  }

  unlock(): void {
    if (Atomics.exchange(this.#holder, 0, HOLDER.nobody) === HOLDER.layer2Thread) Atomics.notify(this.#holder, 0)
  }
}
